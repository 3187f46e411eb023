// SPDX-License-Identifier: Apache-2.0
// A part of http_server.cpp.  No other source file includes it, because Boost compiles slowly.
#pragma once
#include <utility>  // Boost.Asio 1.74 needs it, but does not include it

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <span>
#include <string_view>

#include "http/detached_connection.hpp"
#include "http/http_socket_boost.hpp"
#include "http/http_tls.hpp"

namespace http {

namespace beast = boost::beast;
using asio::awaitable;
using beast::error_code;

inline auto into(error_code& error) { return asio::redirect_error(asio::use_awaitable, error); }

/// The bytes to and from one client, with or without TLS.
class HttpTransport {
  public:
    explicit HttpTransport(TimedSocket& stream) : stream_{stream} {}

    /// Sets one deadline for all following reads and writes.
    void expires_after(std::chrono::seconds time) { stream_.expires_after(time); }
    void expires_never() { stream_.expires_never(); }
    auto get_executor() { return stream_.get_executor(); }
    [[nodiscard]] bool is_encrypted() const { return tls_ != nullptr; }

    /// `received` has the bytes that were read before.  The next read continues the handshake.
    void begin_tls(const TlsIdentity& identity, std::span<const char> received) {
        tls_ = std::make_unique<TlsSession>(identity);
        tls_->add_input(received);
    }

    /// Appends at least one byte to `in`, which must not be full, or sets `error`.
    awaitable<void> read(beast::flat_buffer& in, error_code& error) {
        const auto buffer = in.prepare(std::min<std::size_t>(16'384, in.max_size() - in.size()));
        if (!tls_) {
            const auto got = co_await stream_.socket().async_read_some(buffer, into(error));
            in.commit(got);
            co_return;
        }
        const std::span<char> bytes{static_cast<char*>(buffer.data()), buffer.size()};
        // Padding and key updates cost time, but no limit for requests would count them.
        constexpr std::size_t kBytesWithoutDataMax = 64 << 10;
        for (std::size_t received = 0; received <= kBytesWithoutDataMax;) {
            const auto decrypted = tls_->read(bytes);
            co_await flush(error);
            if (error) co_return;
            if (decrypted < 0) break;
            if (decrypted > 0) {
                in.commit(static_cast<std::size_t>(decrypted));
                co_return;
            }
            const auto got = co_await stream_.socket().async_read_some(buffer, into(error));
            if (error) co_return;
            tls_->add_input(bytes.first(got));
            received += got;
        }
        error = asio::error::eof;
    }

    awaitable<void> write(std::string_view header, std::string_view body, error_code& error) {
        if (!tls_) {
            co_await send(header, body, error);
            co_return;
        }
        constexpr std::size_t kEncryptedBytesMax = 32 << 10;  // at a time, to limit the copies
        tls_->write(header);
        do {
            const auto piece = body.substr(0, kEncryptedBytesMax);
            body.remove_prefix(piece.size());
            tls_->write(piece);
            co_await flush(error);
        } while (!error && !body.empty());
    }

    awaitable<void> end_tls() {
        if (!tls_) co_return;
        tls_->close();
        error_code ignored;
        co_await flush(ignored);
    }

    /// Sets whether the kernel discards unsent bytes when the connection is closed.  Otherwise it
    /// keeps up to 4 MB for minutes if the client does not read.
    void discard_unsent(bool discard) {
        error_code ignored;
        stream_.socket().set_option(asio::socket_base::linger{discard, 0}, ignored);
    }

    /// Gives the socket away.  Later reads and writes fail.
    std::unique_ptr<DetachedConnection> detach() {
        return std::make_unique<DetachedConnection>(stream_.socket().release(), std::move(tls_));
    }

  private:
    awaitable<void> flush(error_code& error) {
        error = {};
        const auto output = tls_->take_output();
        if (!output.empty()) co_await send("", output, error);
    }

    awaitable<void> send(std::string_view first, std::string_view second, error_code& error) {
        const std::array buffers{asio::buffer(first.data(), first.size()),
                                 asio::buffer(second.data(), second.size())};
        co_await asio::async_write(stream_.socket(), buffers, into(error));
    }

    TimedSocket& stream_;
    std::unique_ptr<TlsSession> tls_;
};

}  // namespace http
