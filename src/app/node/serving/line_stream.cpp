// SPDX-License-Identifier: Apache-2.0
#include "node/serving/line_stream.hpp"

#include <future>
#include <thread>
#include <utility>

#include "http/http_client.hpp"

namespace node {

namespace {

constexpr std::chrono::seconds kStreamSilenceMax{5};
/// A client that does not read a piece within this time is disconnected.
constexpr std::chrono::seconds kStreamPieceTimeMax{20};
constexpr std::size_t kStreamPieceBytes = 64 << 10;

}  // namespace

LineStream::LineStream(http::Respond respond, std::stop_token stop, const char* type,
                       std::chrono::minutes time_max)
    : respond_{std::move(respond)},
      stop_{std::move(stop)},
      type_{type},
      end_{Clock::now() + time_max} {}

void LineStream::open() {
    auto handover = std::make_shared<std::promise<decltype(connection_)>>();
    auto connection = handover->get_future();
    // Without X-Accel-Buffering, nginx would delay the lines, and might write them to its disk.
    respond_({{200, type_, "", {{"Cache-Control", "no-store"}, {"X-Accel-Buffering", "no"}}},
              [handover = std::move(handover)](std::unique_ptr<http::DetachedConnection> taken) {
                  handover->set_value(std::move(taken));
              }});
    try {
        connection_ = connection.get();
    } catch (const std::future_error&) {
        throw http::ConnectionError{"The client has left."};
    }
    connection_->enlarge_buffer();
}

void LineStream::write(std::string_view lines) {
    if (!connection_) open();
    while (!lines.empty()) {
        const auto piece = lines.substr(0, kStreamPieceBytes);
        lines.remove_prefix(piece.size());
        written_ = Clock::now();
        throw_if_ended();
        connection_->send(std::string{piece});
        while (!connection_->flush_within(100)) throw_if_stalled();
    }
}

void LineStream::keep_alive() {
    throw_if_ended();
    if (connection_ && Clock::now() - written_ > kStreamSilenceMax) write("{}\n");
}

void LineStream::finish(const http::Reply& response) {
    if (!connection_) return respond_(response);
    write(response->body);
    while (connection_->is_sending()) {
        throw_if_stalled();
        std::this_thread::sleep_for(std::chrono::milliseconds{2});
    }
}

void LineStream::throw_if_ended() const {
    if (stop_.stop_requested() || Clock::now() > end_ || (connection_ && connection_->has_ended()))
        throw http::ConnectionError{"The request has ended."};
}

void LineStream::throw_if_stalled() const {
    throw_if_ended();
    if (Clock::now() - written_ > kStreamPieceTimeMax)
        throw http::ConnectionError{"The client does not read."};
}

}  // namespace node
