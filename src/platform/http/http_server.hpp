// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "api/request.hpp"
#include "base/latest.hpp"
#include "http/detached_connection.hpp"

namespace http {

class Reply;
class TlsIdentity;

/// Gets the body of an upload, on a thread of the server.  Must not block; may respond later.  If
/// the body does not arrive, it is destroyed without a call.
using ReceiveUpload = std::function<void(std::string body, std::function<void(Reply)> respond)>;
struct Upload {
    ReceiveUpload receive;
    /// If it is set, it gets the body in parts, on a thread of the server, and `receive` gets an
    /// empty one.  Each 256 KiB must then arrive within `body_seconds`.
    std::function<void(std::string_view)> write_part = {};
};
/// What gets the body, or the response that refuses the upload.
using UploadDecision = std::expected<Upload, api::Response>;

struct HttpOptions {
    std::string address = "127.0.0.1";
    int port = 0;  // 0: any free port
    int threads = 2;
    int header_seconds = 10;    // to receive the header
    int body_seconds = 20;      // to receive the body, and to send each 256 KiB of a response
    int idle_seconds = 60;      // between two requests
    int response_seconds = 30;  // for the handler; after that, the client gets 504
    /// The certificate for new connections.  Without one, the server does not offer TLS.
    const base::Latest<TlsIdentity>* identity = nullptr;
    std::int64_t handshakes_per_second = 0;  // for each address; 0: no limit
    /// Called on a thread of the server for each complete request, when its response is ready.
    std::function<void(const api::Request&, int status, double seconds)> on_response = {};
    /// An upload is a request whose Content-Length exceeds the limit for bodies.  This function
    /// gets its header, before the server reads the body.  Without it, uploads get 413.
    std::function<UploadDecision(const api::Request&, std::uint64_t bytes)> accept_upload = {};
    int upload_seconds = 120;  // to receive its body
    /// A reverse proxy on this machine names each client as the last address of X-Forwarded-For.
    bool is_behind_proxy = false;
};

/// A body that is too large for the memory.
struct StreamedBody {
    std::uint64_t bytes = 0;
    /// Overwrites the whole string with the next bytes.  If it throws, the connection is closed.
    std::function<void(std::string&)> read_next;
};

/// Gets the connection after the header, to send a body of unknown length.  The server no longer
/// counts the connection.  It does not call this for HEAD, or if the client has left.
using TakeOver = std::function<void(std::unique_ptr<DetachedConnection>)>;

/// A response that several connections can send without a copy for each.
class Reply {
  public:
    Reply(api::Response response)  // NOLINT: implicit, for handlers
        : response_{std::make_shared<const api::Response>(std::move(response))} {}
    Reply(std::shared_ptr<const api::Response> response)  // NOLINT: implicit, for handlers
        : response_{std::move(response)} {}
    /// `body` takes the place of the body of the response.
    Reply(api::Response response, StreamedBody body) : Reply{std::move(response)} {
        streamed_ = std::move(body);
    }
    Reply(api::Response header, TakeOver receiver) : Reply{std::move(header)} {
        take_over_ = std::move(receiver);
    }
    /// The server's thread calls `make`, so that it does not delay the thread that responds.  If it
    /// throws, the client gets 500.
    explicit Reply(std::function<api::Response()> make) : make_{std::move(make)} {}

    /// Calls `make`.  Required before the response is used.
    void finish() {
        if (make_) response_ = std::make_shared<const api::Response>(std::exchange(make_, {})());
    }
    const api::Response& operator*() const { return *response_; }
    const api::Response* operator->() const { return response_.get(); }
    [[nodiscard]] const StreamedBody& streamed() const { return streamed_; }
    [[nodiscard]] const TakeOver& take_over() const { return take_over_; }

    /// Only this connection sends these headers, after those of the shared response.
    void set_own_headers(api::Headers headers) { own_headers_ = std::move(headers); }
    [[nodiscard]] const api::Headers& own_headers() const { return own_headers_; }

    /// The request had a valid credential, so strangers cannot take its connection.
    void mark_signed_in() { is_signed_in_ = true; }
    [[nodiscard]] bool is_signed_in() const { return is_signed_in_; }

  private:
    std::shared_ptr<const api::Response> response_;  // null until `make` was called
    std::function<api::Response()> make_;
    StreamedBody streamed_;
    TakeOver take_over_;
    api::Headers own_headers_;
    bool is_signed_in_ = false;
};

/// Sends the response.  Any thread may call it at any time, even after the server was destroyed.
/// Calls after the first one do nothing.  If the last copy is destroyed without a call, the client
/// gets 500.
using Respond = std::function<void(Reply)>;
/// Handles a request on a thread of the server.  Must not block; may respond later.
using Handler = std::function<void(const api::Request&, Respond)>;

/// An HTTP/1.1 server.  api/request.hpp has the limits for headers, bodies and connections.
///
/// One port accepts connections with and without TLS.  Clients that do not come from a loopback
/// address must use TLS, unless the endpoint works without it.  The server can always be reached on
/// loopback, whatever its address is.
class HttpServer {
  public:
    /// Starts to listen.  Throws std::system_error if that fails.
    HttpServer(HttpOptions options, Handler handler);
    /// Closes all connections, also those that wait for a response, and joins the threads.  The
    /// handler is not called afterwards.  A handler must not call this.
    ~HttpServer();
    HttpServer(const HttpServer&) = delete;
    HttpServer& operator=(const HttpServer&) = delete;

    /// Frees the port, and goes on serving the open connections.  Afterwards `port` must not be
    /// called.  A handler must not call this.  Requires: the server has one thread.
    void stop_listening();

    [[nodiscard]] int port() const;
    /// The port on loopback.  It differs from `port` only if another program has that port there.
    [[nodiscard]] int local_port() const;
    /// http://ADDRESS:PORT with a loopback address.
    [[nodiscard]] std::string local_url() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace http
