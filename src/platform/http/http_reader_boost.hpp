// SPDX-License-Identifier: Apache-2.0
// A part of http_server.cpp.  No other source file includes it, because Boost compiles slowly.
#pragma once
#include "base/percent.hpp"
#include "http/http_server.hpp"
#include "http/http_transport_boost.hpp"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

namespace http {

namespace http = beast::http;

inline std::string to_std_string(beast::string_view view) { return {view.data(), view.size()}; }

/// Reads one request, within the limits of size and time.
class HttpRequestReader {
  public:
    static constexpr int kComplete = 200;
    static constexpr int kConnectionLost = 0;

    /// `in` has the bytes that were received before, and keeps those of the next request.
    HttpRequestReader(HttpTransport& stream, beast::flat_buffer& in) : stream_{stream}, in_{in} {
        parser_.eager(false);
        parser_.header_limit(static_cast<std::uint32_t>(api::kHttpHeaderBytesMax));
        parser_.body_limit(UINT64_MAX);  // the caller checks Content-Length
    }

    /// Returns kComplete, kConnectionLost, or the status with which the request must be refused.
    awaitable<int> read_header(const HttpOptions& options) {
        error_code error;
        stream_.expires_after(std::chrono::seconds{options.header_seconds});
        co_await parse(true, error);
        if (error == http::error::header_limit || error == http::error::buffer_overflow)
            co_return 431;
        if (error) co_return status_of(error);
        co_return has_valid_headers() ? kComplete : 400;
    }

    /// Returns 0 for a body in chunks, which cannot exceed the limit for bodies.
    [[nodiscard]] std::uint64_t announced_bytes() const {
        return parser_.content_length().value_or(0);
    }

    /// Returns as `read_header` does.
    awaitable<int> read_body(int seconds) {
        if (parser_.is_done()) co_return kComplete;
        error_code error;
        parser_.body_limit(std::max<std::uint64_t>(announced_bytes(), api::kHttpBodyBytesMax));
        parser_.eager(true);
        stream_.expires_after(std::chrono::seconds{seconds});
        co_await ask_to_continue(error);
        co_await parse(false, error);
        co_return status_of(error);
    }

    /// Passes on a body with a Content-Length, without keeping it.  Returns as `read_header` does.
    awaitable<int> stream_body(const std::function<void(std::string_view)>& write, int seconds) {
        constexpr std::uint64_t kTimedBytes = 256 << 10;
        error_code error;
        stream_.expires_after(std::chrono::seconds{seconds});
        co_await ask_to_continue(error);
        for (auto rest = announced_bytes(); rest > 0 && !error;) {
            if (in_.size() == 0) co_await stream_.read(in_, error);
            const std::size_t count = std::min<std::uint64_t>(rest, in_.size());
            write(std::string_view{static_cast<const char*>(in_.data().data()), count});
            in_.consume(count);
            if (rest / kTimedBytes != (rest - count) / kTimedBytes)
                stream_.expires_after(std::chrono::seconds{seconds});
            rest -= count;
        }
        co_return error ? kConnectionLost : kComplete;
    }

    [[nodiscard]] bool is_head() const { return parser_.get().method() == http::verb::head; }
    [[nodiscard]] bool wants_keep_alive() const { return parser_.get().keep_alive(); }

    /// Returns the last header X-Forwarded-For, or an empty string.
    [[nodiscard]] std::string forwarded_for() const {
        std::string last;
        for (auto [at, end] = parser_.get().equal_range("X-Forwarded-For"); at != end; ++at)
            last = to_std_string(at->value());
        return last;
    }

    /// Requires: `read_body` has returned kComplete.
    std::string take_body() { return std::move(parser_.get().body()); }

    /// Returns the request without its body.  Requires: `read_header` has returned kComplete.
    [[nodiscard]] api::Request describe_request(const std::string& client, bool loopback) const {
        const auto& header = parser_.get();
        api::Request request;
        request.set_target(to_std_string(header.method_string()), to_std_string(header.target()));
        request.client = client;
        request.host = to_std_string(header[http::field::host]);
        request.loopback = loopback;
        request.if_none_match = to_std_string(header[http::field::if_none_match]);
        request.content_type = to_std_string(header[http::field::content_type]);
        request.origin = to_std_string(header[http::field::origin]);
        request.fetch_site = to_std_string(header["Sec-Fetch-Site"]);
        request.fetch_mode = to_std_string(header["Sec-Fetch-Mode"]);
        request.authorization = to_std_string(header[http::field::authorization]);
        request.cookie = join_headers(http::field::cookie, "; ");
        request.if_match = join_headers(http::field::if_match, ", ");
        request.accept = join_headers(http::field::accept, ", ");
        request.idempotency_key = to_std_string(header["Idempotency-Key"]);
        // No file has a validator that If-Range could match (RFC 9110 section 13.1.5).
        if (header.count(http::field::if_range) == 0)
            request.range = to_std_string(header[http::field::range]);
        request.file_key = to_std_string(header["File-Key"]);
        if (beast::iequals(header[http::field::upgrade], "websocket") &&
            header[http::field::sec_websocket_version] == "13")
            request.websocket_key = to_std_string(header[http::field::sec_websocket_key]);
        request.tls = stream_.is_encrypted();
        // Handlers get this header as the parameter that clients may send instead.
        if (const auto id = to_std_string(header["Last-Event-ID"]); !id.empty())
            request.query += "&last_event_id=" + base::percent_encode(id);
        return request;
    }

  private:
    [[nodiscard]] std::string join_headers(http::field name, const char* separator) const {
        std::string list;
        for (auto [at, end] = parser_.get().equal_range(name); at != end; ++at)
            list += (list.empty() ? "" : separator) + to_std_string(at->value());
        return list;
    }

    awaitable<void> ask_to_continue(error_code& error) {
        static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
        if (beast::iequals(parser_.get()[http::field::expect], "100-continue"))
            co_await stream_.write(kContinue, "", error);
    }

    /// Reads until the header, or the whole request, is complete.  The deadline that the caller has
    /// set covers all reads.
    awaitable<void> parse(bool header_only, error_code& error) {
        error = {};
        while (!(header_only ? parser_.is_header_done() : parser_.is_done())) {
            if (in_.size() > 0) {
                in_.consume(parser_.put(in_.data(), error));
                if (error == http::error::need_more)
                    error = {};
                else if (!error)
                    continue;
                else
                    co_return;
            }
            if (in_.size() == in_.max_size()) {
                error = http::error::buffer_overflow;
                co_return;
            }
            co_await stream_.read(in_, error);
            if (error) co_return;
        }
    }

    /// If one of these headers occurred twice, a proxy and this server could use different values.
    [[nodiscard]] bool has_valid_headers() const {
        const auto& request = parser_.get();
        const auto hosts = request.count(http::field::host);
        return (hosts == 1 || (hosts == 0 && request.version() < 11)) &&
               request.count(http::field::authorization) <= 1 &&
               request.count("Idempotency-Key") <= 1;
    }

    static bool is_bad_syntax(const error_code& error) {
        return error.category() == http::make_error_code(http::error::bad_method).category();
    }

    static int status_of(const error_code& error) {
        if (!error) return kComplete;
        if (error == http::error::body_limit) return 413;
        return is_bad_syntax(error) ? 400 : kConnectionLost;
    }

    HttpTransport& stream_;
    beast::flat_buffer& in_;
    http::request_parser<http::string_body> parser_;
};

}  // namespace http
