// SPDX-License-Identifier: Apache-2.0
// A part of http_server.cpp.  No other source file includes it, because Boost compiles slowly.
#pragma once
#include <utility>  // Boost.Asio 1.74 needs it, but does not include it

#include <boost/asio.hpp>

#include <chrono>
#include <memory>

namespace http {

namespace asio = boost::asio;

/// A socket that is closed when its deadline passes.  A shared_ptr must own it, and only the strand
/// of the socket may use it.
///
/// Each request moves the deadline several times.  The timer is changed only if it would expire too
/// late, so a busy connection rarely touches it.  Beast's `tcp_stream` starts and cancels a timer
/// for each read and write, which wakes another thread.
class TimedSocket : public std::enable_shared_from_this<TimedSocket> {
  public:
    explicit TimedSocket(asio::ip::tcp::socket socket)
        : socket_{std::move(socket)}, timer_{socket_.get_executor(), kNever} {}

    asio::ip::tcp::socket& socket() { return socket_; }
    /// Returns the strand.  Any thread may call this.
    auto get_executor() { return timer_.get_executor(); }

    void expires_after(std::chrono::seconds time) {
        deadline_ = Clock::now() + time;
        if (deadline_ < timer_.expiry()) start_timer();
    }
    void expires_never() { deadline_ = kNever; }
    void close() {
        boost::system::error_code ignored;
        socket_.close(ignored);
    }

  private:
    using Clock = std::chrono::steady_clock;
    static constexpr auto kNever = Clock::time_point::max();

    void start_timer() {
        timer_.expires_at(deadline_);
        timer_.async_wait([weak = weak_from_this()](const boost::system::error_code& cancelled) {
            if (const auto self = weak.lock(); self && !cancelled) self->check_deadline();
        });
    }

    void check_deadline() {
        if (Clock::now() < deadline_) return start_timer();
        close();
    }

    asio::ip::tcp::socket socket_;
    asio::steady_timer timer_;
    Clock::time_point deadline_ = kNever;
};

}  // namespace http
