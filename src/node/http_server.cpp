// SPDX-License-Identifier: Apache-2.0
// Boost.Beast parses the requests, and coroutines of Boost.Asio read and write the bytes.  This
// file does not use Beast's functions that read a whole message, because they double the compile
// time and set a deadline for each read instead of one for the whole header or body.
//
// For the same reason, TLS comes from TlsSession and not from the templates of Boost.Asio.
//
// g++ 12 miscompiles braced lists and capturing lambdas inside a co_await expression, so there are
// none here.  Calling io.stop() would leak the frames of the coroutines.
#include "node/http_server.hpp"

#include <utility>  // Boost.Asio 1.74 needs it, but does not include it

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <array>
#include <chrono>
#include <limits>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <system_error>
#include <thread>
#include <vector>

#include "base/buckets.hpp"
#include "node/addresses.hpp"
#include "node/http_tls.hpp"

namespace node {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::awaitable;
using asio::ip::tcp;
using beast::error_code;
using std::chrono::seconds;

namespace {

// A client that does not receive this much of a response within `body_seconds` is disconnected, so
// that it does not keep a large response in memory.
constexpr std::size_t kWriteBytes = 256 << 10;

// The first byte of a TLS connection.  No HTTP request begins with it.
constexpr char kTlsHandshakeRecord = 0x16;
// This is longer than the burst of requests, so that a client gets 429 before handshakes fail.
constexpr std::int64_t kHandshakeBurstSeconds = 20;

using Parser = http::request_parser<http::string_body>;

auto into(error_code& error) { return asio::redirect_error(asio::use_awaitable, error); }
std::string text(beast::string_view view) { return {view.data(), view.size()}; }

std::string title(int status) {
    return text(http::obsolete_reason(http::int_to_status(static_cast<unsigned>(status))));
}
api::Response problem(int status) { return api::problem(status, title(status)); }

/// The response to one request.  The handler sets it, and the connection waits for it.
struct PendingReply {
    std::mutex mutex;
    std::optional<Reply> reply;
    std::function<void()> wake;

    void set(Reply value) {
        std::function<void()> call;
        {
            const std::scoped_lock lock{mutex};
            if (reply) return;
            reply = std::move(value);
            call = wake;
        }
        if (call) call();
    }
    std::optional<Reply> get() {
        const std::scoped_lock lock{mutex};
        return reply;
    }
};

/// All copies of one Respond share this.  Its destructor responds with 500 if no copy was called.
struct Promise {
    std::shared_ptr<PendingReply> pending;
    explicit Promise(std::shared_ptr<PendingReply> p) : pending{std::move(p)} {}
    Promise(const Promise&) = delete;
    ~Promise() { pending->set(problem(500)); }
};

/// If one of these headers occurred twice, a proxy and this server could use different values.
bool has_valid_headers(const Parser::value_type& request) {
    const auto hosts = request.count(http::field::host);
    return (hosts == 1 || (hosts == 0 && request.version() < 11)) &&
           request.count(http::field::authorization) <= 1;
}

bool is_bad_syntax(const error_code& error) {
    return error.category() == http::make_error_code(http::error::bad_method).category();
}

/// A socket that listens on :: reports IPv4 clients as ::ffff:a.b.c.d.
asio::ip::address without_mapping(const asio::ip::address& address) {
    if (!address.is_v6() || !address.to_v6().is_v4_mapped()) return address;
    return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6());
}

/// The bytes to and from one client, with or without TLS.
class HttpTransport {
  public:
    explicit HttpTransport(beast::tcp_stream& stream) : stream_{stream} {}

    /// Sets one deadline for all following reads and writes.
    void expires_after(seconds time) { stream_.expires_after(time); }
    auto get_executor() { return stream_.get_executor(); }
    [[nodiscard]] bool is_encrypted() const { return tls_.has_value(); }

    /// `received` has the bytes that were read before.  The next read continues the handshake.
    void begin_tls(const TlsIdentity& identity, std::span<const char> received) {
        tls_.emplace(identity);
        tls_->add_input(received);
    }

    /// Appends at least one byte to `in`, which must not be full, or sets `error`.
    awaitable<void> read(beast::flat_buffer& in, error_code& error) {
        const auto buffer = in.prepare(std::min<std::size_t>(16'384, in.max_size() - in.size()));
        if (!tls_) {
            const auto got = co_await stream_.async_read_some(buffer, into(error));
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
            const auto got = co_await stream_.async_read_some(buffer, into(error));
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

  private:
    awaitable<void> flush(error_code& error) {
        error = {};
        const auto output = tls_->take_output();
        if (!output.empty()) co_await send("", output, error);
    }

    awaitable<void> send(std::string_view first, std::string_view second, error_code& error) {
        const std::array buffers{asio::buffer(first.data(), first.size()),
                                 asio::buffer(second.data(), second.size())};
        co_await asio::async_write(stream_, buffers, into(error));
    }

    beast::tcp_stream& stream_;
    std::optional<TlsSession> tls_;
};

}  // namespace

struct HttpServer::Impl {
    HttpOptions options;
    Handler handler;
    asio::io_context io;
    tcp::acceptor acceptor{io};
    tcp::acceptor local_acceptor{io};  // open only if loopback does not reach `acceptor`
    tcp::endpoint local;
    std::vector<std::thread> threads;
    std::mutex mutex;  // guards the members below
    bool stopping = false;
    std::set<std::shared_ptr<beast::tcp_stream>> connections;
    std::map<std::string, std::size_t> per_address;
    base::Buckets handshakes{options.handshakes_per_second,
                             kHandshakeBurstSeconds* options.handshakes_per_second};

    Impl(HttpOptions o, Handler h) : options{std::move(o)}, handler{std::move(h)} {
        const tcp::endpoint at{asio::ip::make_address(options.address),
                               static_cast<unsigned short>(options.port)};
        error_code error;
        acceptor.open(at.protocol());
        acceptor.set_option(asio::socket_base::reuse_address(true));
        if (at.address().is_v6()) acceptor.set_option(asio::ip::v6_only(false));
        acceptor.bind(at, error);
        if (error)
            throw std::system_error{error.value(), std::generic_category(),
                                    "The API cannot listen on " + options.address + ':' +
                                        std::to_string(options.port)};
        acceptor.listen(128);
        local = listen_on_loopback();
        asio::co_spawn(io, accept(acceptor), asio::detached);
        asio::co_spawn(io, accept(local_acceptor), asio::detached);
        for (int i = 0; i < options.threads; ++i) threads.emplace_back([this] { io.run(); });
    }

    ~Impl() {
        {
            const std::scoped_lock lock{mutex};
            stopping = true;
            for (const auto& stream : connections)
                asio::post(stream->get_executor(), [stream] { stream->cancel(); });
        }
        asio::post(io, [this] {
            error_code ignored;
            acceptor.close(ignored);
            local_acceptor.close(ignored);
        });
        for (auto& thread : threads) thread.join();
    }

    /// Returns the endpoint for programs on this machine.
    tcp::endpoint listen_on_loopback() {
        const auto at = acceptor.local_endpoint();
        if (at.address().is_loopback()) return at;
        const auto loopback = asio::ip::address_v4::loopback();
        if (at.address().is_unspecified()) return {loopback, at.port()};
        error_code port_is_taken;
        local_acceptor.open(tcp::v4());
        local_acceptor.set_option(asio::socket_base::reuse_address(true));
        local_acceptor.bind({loopback, at.port()}, port_is_taken);
        if (port_is_taken) local_acceptor.bind({loopback, 0});
        local_acceptor.listen(128);
        return local_acceptor.local_endpoint();
    }

    /// Returns false if this address, or its IPv6 /64, has begun too many handshakes.
    bool charge_handshake(const std::string& client) {
        if (options.handshakes_per_second == 0) return true;
        const auto address = parse_ip_address('[' + client + "]:1");
        const auto now = std::chrono::steady_clock::now().time_since_epoch();
        const auto now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
        const std::scoped_lock lock{mutex};
        return handshakes.of(address ? address->group : client, now_ms).take(1, now_ms);
    }

    bool is_stopping() {
        const std::scoped_lock lock{mutex};
        return stopping;
    }

    /// Returns false if there are too many connections.
    bool add_connection(const std::shared_ptr<beast::tcp_stream>& stream,
                        const std::string& client) {
        const std::scoped_lock lock{mutex};
        if (stopping || connections.size() >= api::kHttpConnectionsMax) return false;
        auto& count = per_address[client];
        if (count >= api::kHttpConnectionsPerAddressMax) return false;
        ++count;
        connections.insert(stream);
        return true;
    }
    void remove_connection(const std::shared_ptr<beast::tcp_stream>& stream,
                           const std::string& client) {
        const std::scoped_lock lock{mutex};
        connections.erase(stream);
        if (--per_address[client] == 0) per_address.erase(client);
    }

    awaitable<void> accept(tcp::acceptor& from) {
        error_code error;
        while (from.is_open()) {
            auto strand = asio::make_strand(io);
            tcp::socket socket{strand};
            co_await from.async_accept(socket, into(error));
            if (error == asio::error::operation_aborted || is_stopping()) co_return;
            if (error) {  // probably out of file descriptors: try again later
                asio::steady_timer pause{io, std::chrono::milliseconds{50}};
                co_await pause.async_wait(into(error));
                continue;
            }
            const auto remote = without_mapping(socket.remote_endpoint(error).address());
            if (error) continue;
            socket.set_option(tcp::no_delay(true), error);
            const auto stream = std::make_shared<beast::tcp_stream>(std::move(socket));
            const std::string client = remote.to_string();
            if (!add_connection(stream, client)) continue;
            asio::co_spawn(strand, run(stream, client, remote.is_loopback()), asio::detached);
        }
    }

    awaitable<void> run(std::shared_ptr<beast::tcp_stream> stream, std::string client,
                        bool loopback) {
        try {
            HttpTransport transport{*stream};
            co_await serve(transport, client, loopback);
            transport.expires_after(seconds{2});
            if (!is_stopping()) co_await transport.end_tls();
        } catch (const std::exception&) {
            // Only this connection is affected.
        }
        // Read what the client still sends.  If the socket were closed with unread bytes, the
        // kernel would reset the connection, and the client could lose the response.
        error_code error;
        stream->socket().shutdown(tcp::socket::shutdown_send, error);
        stream->expires_after(seconds{2});
        std::array<char, 8192> waste{};
        while (!error && !is_stopping())
            co_await stream->async_read_some(asio::buffer(waste), into(error));
        remove_connection(stream, client);
    }

    /// Reads until the header, or the whole request, is complete.  The deadline that the caller has
    /// set covers all reads.
    static awaitable<void> parse(HttpTransport& stream, beast::flat_buffer& in, Parser& parser,
                                 bool header_only, error_code& error) {
        error = {};
        while (!(header_only ? parser.is_header_done() : parser.is_done())) {
            if (in.size() > 0) {
                in.consume(parser.put(in.data(), error));
                if (error == http::error::need_more)
                    error = {};
                else if (!error)
                    continue;
                else
                    co_return;
            }
            if (in.size() == in.max_size()) {
                error = http::error::buffer_overflow;
                co_return;
            }
            co_await stream.read(in, error);
            if (error) co_return;
        }
    }

    awaitable<Reply> call_handler(HttpTransport& stream, const api::Request& request) {
        const auto pending = std::make_shared<PendingReply>();
        auto wake = std::make_shared<asio::steady_timer>(stream.get_executor(),
                                                         seconds{options.response_seconds});
        pending->wake = [wake] { asio::post(wake->get_executor(), [wake] { wake->cancel(); }); };
        try {
            const auto promise = std::make_shared<Promise>(pending);
            handler(request,
                    [promise](Reply response) { promise->pending->set(std::move(response)); });
        } catch (const std::exception&) {
            pending->set(problem(500));
        }
        error_code ignored;
        while (!pending->get() && wake->expiry() > asio::steady_timer::clock_type::now())
            co_await wake->async_wait(into(ignored));
        auto reply = pending->get().value_or(problem(504));
        try {
            reply.finish();
        } catch (const std::exception&) {
            reply = problem(500);
        }
        co_return reply;
    }

    /// Reads the first bytes of the first request, after the TLS handshake if there is one.
    awaitable<void> read_first(HttpTransport& stream, beast::flat_buffer& in,
                               const std::string& client, error_code& error) {
        stream.expires_after(seconds{options.idle_seconds});
        co_await stream.read(in, error);
        const std::span<const char> first{static_cast<const char*>(in.data().data()), in.size()};
        if (error || first.front() != kTlsHandshakeRecord) co_return;
        if (options.identity == nullptr || !charge_handshake(client)) {
            error = asio::error::connection_refused;
            co_return;
        }
        stream.begin_tls(*options.identity->get(), first);
        in.clear();
        stream.expires_after(seconds{options.header_seconds});
        co_await stream.read(in, error);
    }

    [[nodiscard]] bool needs_tls(const api::Request& request) const {
        return !request.tls && !request.loopback &&
               (request.method != "GET" || options.plain_path.empty() ||
                request.path != options.plain_path);
    }

    /// A redirect would hide the mistake from a client that has just sent a token without TLS.
    static api::Response refuse_without_tls() {
        return api::problem(403, title(403),
                            "This node answers other machines only with TLS 1.3. Write https:// "
                            "instead of http:// in its address.");
    }

    awaitable<void> serve(HttpTransport& stream, const std::string& client, bool loopback) {
        beast::flat_buffer in{api::kHttpHeaderBytesMax + 16'384};
        error_code error;
        co_await read_first(stream, in, client, error);
        if (error) co_return;
        for (bool keep = true; keep && !is_stopping();) {
            if (in.size() == 0) {
                stream.expires_after(seconds{options.idle_seconds});
                co_await stream.read(in, error);
                if (error) co_return;
            }
            stream.expires_after(seconds{options.header_seconds});
            Parser parser;
            parser.eager(false);
            parser.header_limit(static_cast<std::uint32_t>(api::kHttpHeaderBytesMax));
            parser.body_limit(api::kHttpBodyBytesMax);
            co_await parse(stream, in, parser, true, error);
            auto& header = parser.get();
            std::optional<Reply> response;
            if (error == http::error::header_limit || error == http::error::buffer_overflow)
                response = problem(431);
            else if (error == http::error::body_limit)
                response = problem(413);
            else if (error && !is_bad_syntax(error))
                co_return;
            else if (error || !has_valid_headers(header))
                response = problem(400);
            if (!response && !parser.is_done()) {
                parser.eager(true);
                const auto length = parser.content_length();
                if (length && *length > api::kHttpBodyBytesMax) {
                    response = problem(413);
                } else {
                    co_await read_body(stream, in, parser, error);
                    if (error == http::error::body_limit)
                        response = problem(413);
                    else if (error && is_bad_syntax(error))
                        response = problem(400);
                    else if (error)
                        co_return;
                }
            }
            keep = !response && parser.is_done() && header.keep_alive();
            if (!response) {
                auto request = request_of(parser, client, loopback);
                request.tls = stream.is_encrypted();
                if (needs_tls(request))
                    response = refuse_without_tls();
                else
                    response = co_await call_handler(stream, request);
                // A page of another site must not use up the connections of its user.
                if ((*response)->status == 403) keep = false;
            }
            const bool head = header.method() == http::verb::head;
            co_await write(stream, *response, keep, head, error);
            if (error) co_return;
        }
    }

    awaitable<void> read_body(HttpTransport& stream, beast::flat_buffer& in, Parser& parser,
                              error_code& error) {
        static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
        stream.expires_after(seconds{options.body_seconds});
        if (beast::iequals(parser.get()[http::field::expect], "100-continue"))
            co_await stream.write(kContinue, "", error);
        co_await parse(stream, in, parser, false, error);
    }

    static api::Request request_of(Parser& parser, const std::string& client, bool loopback) {
        auto& header = parser.get();
        const std::string target = text(header.target());
        const auto mark = std::min(target.find('?'), target.size());
        api::Request request;
        request.method = text(header.method_string());
        request.path = target.substr(0, mark);
        if (mark < target.size()) request.query = target.substr(mark + 1);
        request.body = std::move(header.body());
        request.client = client;
        request.host = text(header[http::field::host]);
        request.loopback = loopback;
        request.if_none_match = text(header[http::field::if_none_match]);
        request.content_type = text(header[http::field::content_type]);
        request.origin = text(header[http::field::origin]);
        request.fetch_site = text(header["Sec-Fetch-Site"]);
        request.fetch_mode = text(header["Sec-Fetch-Mode"]);
        request.authorization = text(header[http::field::authorization]);
        for (auto [at, end] = header.equal_range(http::field::cookie); at != end; ++at)
            request.cookie += (request.cookie.empty() ? "" : "; ") + text(at->value());
        // No file has a validator that If-Range could match (RFC 9110 section 13.1.5).
        if (header.count(http::field::if_range) == 0)
            request.range = text(header[http::field::range]);
        return request;
    }

    awaitable<void> write(HttpTransport& stream, const Reply& response, bool keep, bool head,
                          error_code& error) {
        const auto& streamed = response.streamed();
        const std::uint64_t size = streamed.read_next ? streamed.bytes : response->body.size();
        std::string out = "HTTP/1.1 " + std::to_string(response->status) + ' ' +
                          title(response->status) +
                          "\r\nServer: jotchain\r\nContent-Type: " + response->type +
                          "\r\nContent-Length: " + std::to_string(size) +
                          "\r\nX-Content-Type-Options: nosniff\r\n";
        if (!keep) out += "Connection: close\r\n";
        for (const auto& [name, value] : response->headers) out += name + ": " + value + "\r\n";
        out += "\r\n";
        std::uint64_t rest = head || response->status == 304 ? 0 : size;
        const bool large = rest > kWriteBytes;
        if (large) stream.discard_unsent(true);
        std::string buffer;
        for (std::string_view header{out}; !header.empty() || rest > 0; header = {}) {
            const std::size_t count = std::min<std::uint64_t>(rest, kWriteBytes);
            std::string_view piece;
            if (streamed.read_next) {
                buffer.resize(count);
                streamed.read_next(buffer);
                piece = buffer;
            } else {
                piece = std::string_view{response->body}.substr(size - rest, count);
            }
            rest -= count;
            stream.expires_after(seconds{options.body_seconds});
            co_await stream.write(header, piece, error);
            if (error || (rest > 0 && is_stopping())) co_return;
        }
        if (large) stream.discard_unsent(false);
    }
};

HttpServer::HttpServer(HttpOptions options, Handler handler)
    : impl_{std::make_unique<Impl>(std::move(options), std::move(handler))} {}
HttpServer::~HttpServer() = default;
std::string HttpServer::local_url() const {
    return "http://" + addresses_of(impl_->local.address().to_string()).front() + ':' +
           std::to_string(local_port());
}
int HttpServer::local_port() const { return impl_->local.port(); }
int HttpServer::port() const { return impl_->acceptor.local_endpoint().port(); }

}  // namespace node
