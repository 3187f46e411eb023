// SPDX-License-Identifier: Apache-2.0
#include "read_log/read_service.hpp"

#include <chrono>
#include <exception>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>

#include "read_log/day_files.hpp"
#include "read_log/log_answer.hpp"

namespace read_log {

namespace {

constexpr std::chrono::seconds kFlushPause{2};

std::string name_reader(const api::Caller& caller) {
    if (caller.wallet) return base::text(*caller.wallet);
    return caller.has_api_key ? kOperator : kVisitor;
}

}  // namespace

ReadService::ReadService(std::string home, std::int64_t days, std::function<base::Time()> now,
                         const base::Latest<engine::View>& view, const logging::Logger& log)
    : home_{std::move(home)}, days_{days}, now_{std::move(now)}, view_{view}, log_{log} {
    writer_.resume(now_());
    const auto round = [this](const std::stop_token&) {
        delete_expired();
        writer_.flush(now_());
        return os::Worker::Pause{kFlushPause};
    };
    worker_.start({"read log", round, std::bind_front(&ReadService::warn, this)});
}

http::Respond ReadService::watch(api::Request& request, http::Respond respond) {
    request.caller.reads = std::make_shared<api::ReadNotes>();
    if (request.method == "HEAD") return respond;
    const auto way = request.task_way.empty() ? request.route.policy().read_way : request.task_way;
    return [this, notes = request.caller.reads, wallet = name_reader(request.caller), way,
            send = std::move(respond)](http::Reply reply) {
        if (!notes->empty()) {
            reply.finish();
            if (reply->status / 100 == 2 && reply->status != 204)
                writer_.record(*notes, wallet, way, now_());
        }
        send(std::move(reply));
    };
}

void ReadService::answer(const api::Request& request, const http::Respond& respond) {
    const auto search = [this, query = request.query, node = view_.get(),
                         respond](const std::stop_token&) {
        try {
            respond(
                answer_reads(query, {home_, days_, writer_.find_pending_gap()}, node->tip->state));
        } catch (const std::exception& error) {
            warn(error.what());
            respond(api::problem(500, "Internal Server Error",
                                 "The node cannot read its folder `reads`. Its log says why."));
        }
    };
    searches_.start();
    if (searches_.push(search)) return;
    auto refusal = api::problem(503, "Service Unavailable",
                                "Too many requests for the log of reads are waiting. Try again.");
    refusal.headers.emplace_back("Retry-After", "1");
    respond(std::move(refusal));
}

void ReadService::stop() {
    searches_.stop();
    worker_.stop();
    try {
        writer_.flush(now_());
    } catch (const std::system_error& error) {
        warn(error.what());
    }
}

/// The time of the view ignores a clock that has jumped ahead.
void ReadService::delete_expired() {
    const auto node = view_.get();
    if (node == nullptr) return;
    const auto today = day_of(node->now);
    if (std::exchange(cleaned_day_, today) == today) return;
    for (const auto day : list_days(home_))
        if (day < today - days_) std::filesystem::remove(home_ + '/' + name_day_file(day));
}

void ReadService::warn(const std::string& problem) const {
    log_.write("access",
               "The log of reads has failed: " + problem +
                   ". Unrecorded answers so far: " + std::to_string(info().unrecorded) + '.',
               base::Json::object(), logging::Level::warning);
}

}  // namespace read_log
