// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <memory>
#include <stop_token>
#include <string_view>

#include "http/http_server.hpp"

namespace node {

/// The response of a task that can take longer than the HTTP server waits: lines of JSON, as they
/// become known.  Only the thread of the task may use it.  Its functions block while the client
/// reads, and throw http::ConnectionError if the task must end.
class LineStream {
  public:
    /// With another `type`, the body can have any bytes, and `keep_alive` must not be called.
    LineStream(http::Respond respond, std::stop_token stop,
               const char* type = "application/x-ndjson",
               std::chrono::minutes time_max = std::chrono::minutes{15});

    /// The first call sends the header.
    void write(std::string_view lines);
    /// Call this often.  It sends `{}` after a silence, so that a proxy keeps the connection.
    void keep_alive();
    /// Sends the response, or only its body if `write` was called.  The destructor ends the body.
    void finish(const http::Reply& response);

  private:
    using Clock = std::chrono::steady_clock;

    void open();
    void throw_if_ended() const;
    void throw_if_stalled() const;

    http::Respond respond_;
    std::stop_token stop_;
    const char* type_;
    Clock::time_point end_;
    Clock::time_point written_ = Clock::now();
    std::unique_ptr<http::DetachedConnection> connection_;
};

}  // namespace node
