// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>

#include "base/id.hpp"
#include "http/outside_request.hpp"

namespace node {

/// Asks the origins of a link for what a newcomer needs before it can have a tunnel.  A thread of
/// the class repeats the request until one of them has succeeded.
class OriginRequests {
  public:
    /// Returns the result, or throws http::ConnectionError.
    using Send = std::function<std::string(const std::string& origin, const std::stop_token& stop)>;

    /// Waits for `delay` first.
    OriginRequests(std::set<std::string> origins, std::chrono::seconds delay, Send send);

    [[nodiscard]] std::optional<std::string> result() const;
    /// Returns the last problem of each origin.
    [[nodiscard]] std::map<std::string, std::string> list_problems() const;

  private:
    mutable std::mutex mutex_;
    std::optional<std::string> result_;
    std::map<std::string, std::string> problems_;
    std::jthread thread_;
};

/// Gets the genesis file with this torrent.
OriginRequests::Send make_genesis_request(const base::TorrentId& id);
/// Sends this wallet token as a request to join.
OriginRequests::Send make_join_request(std::string token);

}  // namespace node
