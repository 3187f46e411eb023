// SPDX-License-Identifier: Apache-2.0
// Boost.Beast parses the requests, and coroutines of Boost.Asio read and write the bytes.  This
// file does not use Beast's functions that read a whole message, because they double the compile
// time and set a deadline for each read instead of one for the whole header or body.
//
// For the same reason, TLS comes from TlsSession and not from the templates of Boost.Asio.
//
// Calling io.stop() would leak the frames of the coroutines.
#include "http/http_server.hpp"

#include <pthread.h>

#include <array>
#include <chrono>
#include <future>
#include <limits>
#include <mutex>
#include <optional>
#include <set>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "base/bucket.hpp"
#include "http/addresses.hpp"
#include "http/connection_slots.hpp"
#include "http/http_reader_boost.hpp"
#include "http/http_transport_boost.hpp"
#include "http/pending_reply.hpp"

namespace http {

using asio::ip::tcp;
using std::chrono::seconds;

namespace {

// A client that does not receive this much of a response within `body_seconds` is disconnected, so
// that it does not keep a large response in memory.
constexpr std::size_t kWriteBytes = 256 << 10;

// The first byte of a TLS connection.  No HTTP request begins with it.
constexpr char kTlsHandshakeRecord = 0x16;
// This is longer than the burst of requests, so that a client gets 429 before handshakes fail.
constexpr std::int64_t kHandshakeBurstSeconds = 20;
// A browser opens six connections.
constexpr std::size_t kFewConnections = 8;
// A client that finds the kernel's queue full waits a second before it tries again.
constexpr int kListenBacklog = 4'096;
// An overloaded proxy opens connections faster than it uses them.  Each further one would replace
// another whose request is on its way, which may be a write.  So they wait in the kernel's queue.
constexpr std::size_t kUnassignedConnectionsMax = 96;
constexpr seconds kTimeOfProxy{1};
constexpr std::chrono::milliseconds kPauseForProxy{2};
static_assert(kUnassignedConnectionsMax + api::kHttpConnectionsPerAddressMax <
              api::kHttpConnectionsMax);

std::string title(int status) {
    return to_std_string(http::obsolete_reason(http::int_to_status(static_cast<unsigned>(status))));
}
api::Response problem(int status) { return api::problem(status, title(status)); }

api::Response closing_response() {
    auto response = api::problem(503, title(503),
                                 "The node is stopping or reopening. Send the same request again.");
    response.headers.emplace_back("Retry-After", "1");
    return response;
}

std::string response_header(const Reply& response, std::uint64_t body_bytes, bool keep) {
    std::string out = "HTTP/1.1 " + std::to_string(response->status) + ' ' +
                      title(response->status) + "\r\nServer: jotchain\r\n";
    const bool is_upgrade = response->status == 101;
    if (response->status != 204 && !is_upgrade) {
        out += "Content-Type: " + response->type + "\r\n";
        if (!response.take_over()) out += "Content-Length: " + std::to_string(body_bytes) + "\r\n";
    }
    out += "X-Content-Type-Options: nosniff\r\n";
    if (!keep && !is_upgrade) out += "Connection: close\r\n";
    for (const auto* headers : {&response->headers, &response.own_headers()})
        for (const auto& [name, value] : *headers) out += name + ": " + value + "\r\n";
    return out + "\r\n";
}

/// Neither a page of another site, which gets 403, nor the idle browsers of those who read a
/// published view must use up the connections of members.
bool may_keep_connection(const api::Request& request, const Reply& response) {
    return response->status != 403 && !response.take_over() &&
           request.audience() != api::Audience::strangers;
}

/// All copies of one Respond share this.  Its destructor responds with 500 if no copy was called.
struct Promise {
    std::shared_ptr<PendingReply> pending;
    explicit Promise(std::shared_ptr<PendingReply> p) : pending{std::move(p)} {}
    Promise(const Promise&) = delete;
    ~Promise() {
        if (!pending->is_set()) pending->set(problem(500));
    }
};

/// A socket that listens on :: reports IPv4 clients as ::ffff:a.b.c.d.
asio::ip::address without_mapping(const asio::ip::address& address) {
    if (!address.is_v6() || !address.to_v6().is_v4_mapped()) return address;
    return asio::ip::make_address_v4(asio::ip::v4_mapped, address.to_v6());
}

/// Reads X-Forwarded-For.  The proxy appends what it has seen, and a client can write all the rest.
std::optional<std::string> read_last_address(const std::string& list) {
    error_code error;
    const auto address = asio::ip::make_address(list.substr(list.find_last_of(", ") + 1), error);
    return error ? std::nullopt : std::optional{without_mapping(address).to_string()};
}

}  // namespace

struct HttpServer::Impl {
    /// The other end of a connection.
    struct Remote {
        std::string address;
        bool is_loopback = false;
        bool is_proxy = false;
        ConnectionSlots::Id slot = 0;
    };

    HttpOptions options;
    Handler handler;
    asio::io_context io;
    tcp::acceptor acceptor{io};
    tcp::acceptor local_acceptor{io};  // open only if loopback does not reach `acceptor`
    tcp::endpoint local;
    std::vector<std::thread> threads;
    std::once_flag closing;
    std::promise<void> closed;  // the acceptors
    std::shared_future<void> is_closed = closed.get_future();
    ConnectionSlots slots{api::kHttpConnectionsMax, api::kHttpConnectionsPerAddressMax,
                          kFewConnections};
    std::mutex mutex;  // guards the members below
    bool stopping = false;
    std::set<std::shared_ptr<TimedSocket>> connections;
    std::set<std::shared_ptr<PendingReply>> unanswered;
    base::Buckets handshakes{options.handshakes_per_second,
                             kHandshakeBurstSeconds * options.handshakes_per_second};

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
        acceptor.listen(kListenBacklog);
        local = listen_on_loopback();
        asio::co_spawn(io, accept(acceptor), asio::detached);
        asio::co_spawn(io, accept(local_acceptor), asio::detached);
        for (int i = 0; i < options.threads; ++i)
            threads.emplace_back([this] {
                pthread_setname_np(pthread_self(), "http");
                io.run();
            });
    }

    ~Impl() {
        {
            const std::scoped_lock lock{mutex};
            stopping = true;
            for (const auto& stream : connections)
                asio::post(stream->get_executor(), [stream] {
                    error_code ignored;  // the shutdown also ends reads that have not begun yet
                    stream->socket().shutdown(tcp::socket::shutdown_receive, ignored);
                    stream->socket().cancel(ignored);
                });
            for (const auto& pending : unanswered) pending->set(closing_response());
        }
        stop_listening();
        for (auto& thread : threads) thread.join();
    }

    void stop_listening() {
        std::call_once(closing, [this] {
            asio::post(io, [this] {
                error_code ignored;
                acceptor.close(ignored);
                local_acceptor.close(ignored);
                closed.set_value();
            });
        });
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
        local_acceptor.listen(kListenBacklog);
        return local_acceptor.local_endpoint();
    }

    /// Returns false if this address, or its IPv6 /64, has begun too many handshakes.
    bool charge_handshake(const std::string& client) {
        if (options.handshakes_per_second == 0) return true;
        const auto now = std::chrono::steady_clock::now().time_since_epoch();
        const auto now_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
        const std::scoped_lock lock{mutex};
        return handshakes.of(address_group(client), now_ms).take(1, now_ms);
    }

    bool is_stopping() {
        const std::scoped_lock lock{mutex};
        return stopping;
    }

    /// Returns nothing if there are too many connections.
    std::optional<Remote> add_connection(const std::shared_ptr<TimedSocket>& stream,
                                         const asio::ip::address& address) {
        const std::scoped_lock lock{mutex};
        if (stopping) return std::nullopt;
        const bool is_proxy = options.is_behind_proxy && address.is_loopback();
        const auto slot = slots.add(address.to_string(), is_proxy, [stream] {
            asio::post(stream->get_executor(), [stream] { stream->close(); });
        });
        if (!slot) return std::nullopt;
        connections.insert(stream);
        return Remote{address.to_string(), address.is_loopback(), is_proxy, *slot};
    }
    void remove_connection(const std::shared_ptr<TimedSocket>& stream, const Remote& remote) {
        slots.remove(remote.slot);
        const std::scoped_lock lock{mutex};
        connections.erase(stream);
    }

    /// Returns false if the server is stopping.
    bool add_unanswered(const std::shared_ptr<PendingReply>& pending) {
        const std::scoped_lock lock{mutex};
        if (!stopping) unanswered.insert(pending);
        return !stopping;
    }
    void remove_unanswered(const std::shared_ptr<PendingReply>& pending) {
        const std::scoped_lock lock{mutex};
        unanswered.erase(pending);
    }

    awaitable<void> accept(tcp::acceptor& from) {
        error_code error;
        while (from.is_open()) {
            if (slots.count_unassigned(std::chrono::steady_clock::now() - kTimeOfProxy) >=
                kUnassignedConnectionsMax) {
                asio::steady_timer pause{io, kPauseForProxy};
                co_await pause.async_wait(into(error));
                continue;
            }
            auto strand = asio::make_strand(io);
            tcp::socket socket{strand};
            co_await from.async_accept(socket, into(error));
            if (error == asio::error::operation_aborted || is_stopping()) co_return;
            if (error) {  // probably out of file descriptors: try again later
                asio::steady_timer pause{io, std::chrono::milliseconds{50}};
                co_await pause.async_wait(into(error));
                continue;
            }
            const auto address = without_mapping(socket.remote_endpoint(error).address());
            if (error) continue;
            socket.set_option(tcp::no_delay(true), error);
            const auto stream = std::make_shared<TimedSocket>(std::move(socket));
            if (const auto remote = add_connection(stream, address))
                asio::co_spawn(strand, run(stream, *remote), asio::detached);
        }
    }

    awaitable<void> run(std::shared_ptr<TimedSocket> stream, Remote remote) {
        try {
            HttpTransport transport{*stream};
            co_await serve(transport, remote);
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
            co_await stream->socket().async_read_some(asio::buffer(waste), into(error));
        remove_connection(stream, remote);
    }

    awaitable<Reply> call_handler(HttpTransport& stream, api::Request& request,
                                  ReceiveUpload& receiver) {
        stream.expires_never();  // the handler has its own time limit
        auto wake = std::make_shared<asio::steady_timer>(stream.get_executor(),
                                                         seconds{options.response_seconds});
        const auto pending = std::make_shared<PendingReply>(
            [wake] { asio::post(wake->get_executor(), [wake] { wake->cancel(); }); });
        if (!add_unanswered(pending)) co_return closing_response();
        try {
            const auto promise = std::make_shared<Promise>(pending);
            Respond respond = [promise](Reply reply) { promise->pending->set(std::move(reply)); };
            if (receiver)
                std::exchange(receiver, {})(std::move(request.body), std::move(respond));
            else
                handler(request, std::move(respond));
        } catch (const std::exception&) {
            pending->set(problem(500));
        }
        error_code ignored;
        while (!pending->is_set() && wake->expiry() > asio::steady_timer::clock_type::now())
            co_await wake->async_wait(into(ignored));
        if (!pending->is_set()) pending->set(problem(504));
        remove_unanswered(pending);
        auto reply = pending->take();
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
               (request.method != "GET" || !request.route.policy().works_without_tls);
    }

    /// A redirect would hide the mistake from a client that has just sent a token without TLS.
    static api::Response refuse_without_tls() {
        return api::problem(403, title(403),
                            "This node answers other machines only with TLS 1.3. Write https:// "
                            "instead of http:// in its address.");
    }

    awaitable<void> serve(HttpTransport& stream, const Remote& remote) {
        beast::flat_buffer in{api::kHttpHeaderBytesMax + 16'384};
        error_code error;
        co_await read_first(stream, in, remote.address, error);
        if (error) co_return;
        for (bool keep = true; keep && !is_stopping();) {
            if (in.size() == 0) {
                stream.expires_after(seconds{options.idle_seconds});
                slots.set_idle(remote.slot, true);
                co_await stream.read(in, error);
                slots.set_idle(remote.slot, false);
                if (error) co_return;
            }
            keep = co_await serve_request(stream, in, remote);
            if (remote.is_proxy) slots.assign(remote.slot, remote.address);
        }
    }

    /// Returns an empty receiver for a request that is no upload.
    [[nodiscard]] UploadDecision decide_on_upload(const api::Request& request,
                                                  std::uint64_t bytes) const {
        if (bytes <= api::kHttpBodyBytesMax) return {};
        if (!options.accept_upload || needs_tls(request)) return std::unexpected{problem(413)};
        return options.accept_upload(request, bytes);
    }

    /// Returns true if another request may follow.
    awaitable<bool> serve_request(HttpTransport& stream, beast::flat_buffer& in,
                                  const Remote& remote) {
        HttpRequestReader reader{stream, in};
        int status = co_await reader.read_header(options);
        api::Request request;
        UploadDecision upload;
        std::optional<std::string> forwarded;
        if (status == HttpRequestReader::kComplete && remote.is_proxy)
            forwarded = read_last_address(reader.forwarded_for());
        if (forwarded && !slots.assign(remote.slot, *forwarded)) status = 429;
        if (status == HttpRequestReader::kComplete) {
            request =
                reader.describe_request(forwarded.value_or(remote.address), remote.is_loopback);
            upload = decide_on_upload(request, reader.announced_bytes());
            if (upload && upload->write_part)
                status = co_await reader.stream_body(upload->write_part, options.body_seconds);
            else if (upload)
                status = co_await reader.read_body(upload->receive ? options.upload_seconds
                                                                   : options.body_seconds);
        }
        if (status == HttpRequestReader::kConnectionLost) co_return false;
        std::optional<Reply> response;
        bool keep = false;
        if (!upload) {
            response = std::move(upload.error());
        } else if (status == HttpRequestReader::kComplete) {
            request.body = reader.take_body();
            const auto received = std::chrono::steady_clock::now();
            slots.set_busy(remote.slot, true);
            if (needs_tls(request))
                response = refuse_without_tls();
            else
                response = co_await call_handler(stream, request, upload->receive);
            slots.set_signed_in(remote.slot, response->is_signed_in());
            slots.set_busy(remote.slot, false);
            const std::chrono::duration<double> took = std::chrono::steady_clock::now() - received;
            if (options.on_response)
                options.on_response(request, (*response)->status, took.count());
            keep = reader.wants_keep_alive() && may_keep_connection(request, *response);
        } else {
            response = problem(status);
        }
        error_code error;
        co_await write(stream, *response, keep, reader.is_head(), error);
        if (error) co_return false;
        if (response->take_over() && !reader.is_head()) response->take_over()(stream.detach());
        co_return keep;
    }

    awaitable<void> write(HttpTransport& stream, const Reply& response, bool keep, bool head,
                          error_code& error) {
        const auto& streamed = response.streamed();
        const std::uint64_t size = streamed.read_next ? streamed.bytes : response->body.size();
        const auto out = response_header(response, size, keep);
        std::uint64_t rest = head || response->status == 204 || response->status == 304 ? 0 : size;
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
void HttpServer::stop_listening() {
    impl_->stop_listening();
    impl_->is_closed.wait();
}
std::string HttpServer::local_url() const {
    return "http://" + addresses_of(impl_->local.address().to_string()).front() + ':' +
           std::to_string(local_port());
}
int HttpServer::local_port() const { return impl_->local.port(); }
int HttpServer::port() const { return impl_->acceptor.local_endpoint().port(); }

}  // namespace http
