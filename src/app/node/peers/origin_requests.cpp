// SPDX-License-Identifier: Apache-2.0
#include "node/peers/origin_requests.hpp"

#include <algorithm>
#include <condition_variable>
#include <utility>

#include "base/torrent.hpp"
#include "node/files/genesis_file.hpp"
#include "store/file_names.hpp"

namespace node {

namespace {

void require_status(const http::HttpReply& reply, int expected) {
    if (reply.status != expected)
        throw http::ConnectionError{"It answers with the HTTP status " +
                                    std::to_string(reply.status) + '.'};
}

}  // namespace

OriginRequests::OriginRequests(std::set<std::string> origins, std::chrono::seconds delay,
                               Send send) {
    if (origins.empty()) return;
    for (const auto& origin : origins) problems_[origin] = "no answer yet";
    thread_ = std::jthread{[this, origins = std::move(origins), delay,
                            send = std::move(send)](const std::stop_token& stop) mutable {
        std::unique_lock lock{mutex_};
        for (std::condition_variable_any never;
             !never.wait_for(lock, stop, delay, [&] { return stop.stop_requested(); });
             delay = std::clamp(2 * delay, std::chrono::seconds{2}, std::chrono::seconds{30}))
            for (const auto& origin : origins) {
                lock.unlock();
                try {
                    auto answer = send(origin, stop);
                    lock.lock();
                    result_ = std::move(answer);
                    return;
                } catch (const http::ConnectionError& error) {
                    lock.lock();
                    problems_[origin] = error.what();
                }
            }
    }};
}

std::optional<std::string> OriginRequests::result() const {
    const std::scoped_lock lock{mutex_};
    return result_;
}

std::map<std::string, std::string> OriginRequests::list_problems() const {
    const std::scoped_lock lock{mutex_};
    return problems_;
}

OriginRequests::Send make_genesis_request(const base::TorrentId& id) {
    return [id](const std::string& origin, const std::stop_token& stop) {
        auto reply =
            http::OutsideConnection{origin + "/v1/files/" + store::kGenesisFile, {kGenesisBytesMax}}
                .get({}, stop);
        require_status(reply, 200);
        if (reply.body.empty() || base::torrent_v2(store::kGenesisFile, reply.body).id != id)
            throw http::ConnectionError{"It belongs to another network."};
        return std::move(reply.body);
    };
}

OriginRequests::Send make_join_request(std::string token) {
    return [token = std::move(token)](const std::string& origin, const std::stop_token& stop) {
        require_status(
            http::post_outside(origin + "/v1/join-requests", {"application/jwt", token}, stop),
            202);
        return origin;
    };
}

}  // namespace node
