// SPDX-License-Identifier: Apache-2.0
// The HTTP client, on top of libcurl.
//
// libcurl neither validates certificates nor follows redirects here.  It cannot accept "an
// authority or a pin", and each address that a redirect names must pass the same checks as the
// first one.
#include "http/http_client.hpp"

#include <curl/curl.h>
#include <fmt/core.h>

#include <algorithm>
#include <atomic>
#include <cctype>
#include <charconv>
#include <cstddef>
#include <exception>
#include <memory>
#include <optional>
#include <utility>

#include "http/addresses.hpp"
#include "http/certificate_pin.hpp"
#include "http/http_tls.hpp"
#include "http/outside_curl.hpp"
#include "http/streamed_request.hpp"

namespace http {

namespace {

constexpr std::size_t kReplyBytesMax = 64 << 20;  // with the headers
constexpr long kStreamBufferBytes = 512L << 10;
constexpr int kRedirectsMax = 5;
/// A server that sends slowly can make a request last this many times its timeout.
constexpr long kTimeoutsPerRequest = 15;
constexpr long kAfterProxySeconds = 10;  // for a direct attempt, which a firewall may ignore

std::atomic<bool> follows_proxy_variables = false;

template <class Type, void (*release)(Type*)>
using CurlPtr = std::unique_ptr<Type, std::integral_constant<decltype(release), release>>;

/// Other characters could end a line of the request and begin another header.
bool is_visible_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

/// A URL to which requests may be sent.  libcurl connects to the host that was checked here.
class HttpUrl {
  public:
    explicit HttpUrl(const std::string& text) {
        if (!text.starts_with("https://") && !text.starts_with("http://"))
            throw ConnectionError{"This address does not begin with http:// or https://: " + text};
        const ConnectionError malformed{
            "This address does not have the form https://HOST:PORT/PATH: " + text};
        if (text.contains('\0') ||
            curl_url_set(parts_.get(), CURLUPART_URL, text.c_str(), CURLU_PATH_AS_IS) != CURLUE_OK)
            throw malformed;
        if (!is_tls() && !is_loopback_host(host()))
            throw ConnectionError{fmt::format(
                "Others could read and change a request to {}, so http:// is allowed only for "
                "localhost and loopback addresses. Use https://.",
                origin())};
        if (!is_visible_ascii(host()) || !part(CURLUPART_USER).empty() ||
            !part(CURLUPART_PASSWORD).empty())
            throw malformed;
    }

    [[nodiscard]] CURLU* handle() const { return parts_.get(); }
    [[nodiscard]] bool is_tls() const { return part(CURLUPART_SCHEME) == "https"; }
    [[nodiscard]] std::string origin() const {
        return part(CURLUPART_SCHEME) + "://" + host_port();
    }
    /// Each server has one spelling, because another one would have another pin.
    [[nodiscard]] std::string host_port() const {
        return (host().contains(':') ? '[' + host() + ']' : host()) + ':' + part(CURLUPART_PORT);
    }
    /// In lower case, without brackets and without a dot at the end.
    [[nodiscard]] std::string host() const {
        auto host = part(CURLUPART_HOST);
        for (char& c : host) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
        if (host.ends_with('.') && is_tls()) host.pop_back();
        return host.starts_with('[') ? host.substr(1, host.size() - 2) : host;
    }

  private:
    [[nodiscard]] std::string part(CURLUPart which) const {
        char* value = nullptr;
        if (curl_url_get(parts_.get(), which, &value, CURLU_DEFAULT_PORT) != CURLUE_OK) return {};
        const CurlPtr<void, curl_free> owner{value};
        return value;
    }

    CurlPtr<CURLU, curl_url_cleanup> parts_{curl_url()};
};

CURL* create_curl_handle() {
    static const bool is_usable =
        curl_global_sslset(CURLSSLBACKEND_OPENSSL, nullptr, nullptr) == CURLSSLSET_OK &&
        curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK;
    CURL* handle = is_usable ? curl_easy_init() : nullptr;
    if (handle == nullptr) throw ConnectionError{"libcurl with OpenSSL is not available."};
    return handle;
}

/// One request on its own connection.  libcurl would repeat a request, even a POST, if a connection
/// that it uses again breaks.
class HttpTransfer {
  public:
    HttpTransfer(const HttpUrl& url, int timeout_seconds, FirstUse first_use)
        : url_{url}, timeout_seconds_{timeout_seconds}, first_use_{first_use} {
        set(CURLOPT_CURLU, url.handle());
        set(CURLOPT_PATH_AS_IS, 1L);
        set(CURLOPT_NOSIGNAL, 1L);
        set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
        set(CURLOPT_CONNECTTIMEOUT, timeout_seconds_);
        set(CURLOPT_LOW_SPEED_LIMIT, 1L);
        set(CURLOPT_LOW_SPEED_TIME, timeout_seconds_);
        set(CURLOPT_TIMEOUT, timeout_seconds_ * kTimeoutsPerRequest);
        set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
        set(CURLOPT_SSL_VERIFYPEER, 0L);  // see `check_server`
        set(CURLOPT_SSL_VERIFYHOST, 0L);
        set(CURLOPT_CAINFO, static_cast<const char*>(nullptr));
        set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
        set(CURLOPT_PREREQFUNCTION, &check_server);
        set(CURLOPT_HEADERFUNCTION, &receive<false>);
        set(CURLOPT_WRITEFUNCTION, &receive<true>);
        for (const auto option : {CURLOPT_PREREQDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA})
            set(option, this);
    }

    HttpReply perform(const std::string& method, const HttpBody& body) {
        set(CURLOPT_CUSTOMREQUEST, method.c_str());
        if (method == "HEAD") set(CURLOPT_NOBODY, 1L);
        if (method != "GET" && method != "HEAD") {
            set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(body.bytes.size()));
            set(CURLOPT_POSTFIELDS, body.bytes.empty() ? "" : body.bytes.data());
        }
        // libcurl leaves out a header without a value.
        add_header("Expect", "");
        add_header("Connection", "close");
        add_header("Content-Type", std::string{body.type});
        add_header("Authorization",
                   body.bearer.empty() ? "" : "Bearer " + std::string{body.bearer});
        return run();
    }

    HttpReply perform(const StreamedRequest& request) {
        streamed_ = &request;
        set(CURLOPT_TIMEOUT, 0L);
        set(CURLOPT_BUFFERSIZE, kStreamBufferBytes);
        if (request.read_body) {
            set(CURLOPT_POST, 1L);
            set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body_bytes));
            set(CURLOPT_UPLOAD_BUFFERSIZE, kStreamBufferBytes);
            set(CURLOPT_READFUNCTION, &send_body);
            set(CURLOPT_READDATA, this);
            add_header("Content-Type", "application/octet-stream");
        }
        add_header("Expect", "");
        add_header("Connection", "close");
        add_header("Authorization", request.bearer.empty() ? "" : "Bearer " + request.bearer);
        for (const auto& [name, value] : request.headers) add_header(name, value);
        return run();
    }

    /// Returns the absolute URL that a redirect names, or an empty string.
    [[nodiscard]] std::string location() const {
        const auto* url = info<char*>(CURLINFO_REDIRECT_URL);
        return url == nullptr ? "" : url;
    }

  private:
    /// Returns nullopt if nothing was sent to the server.
    std::optional<CURLcode> perform_through_proxy() {
        if (!follows_proxy_variables || is_loopback_host(url_.host())) return std::nullopt;
        const auto result = perform_outside(curl_.get());
        if (has_connected_) return result;
        proxy_problem_ = describe_proxy_refusal(curl_.get());
        if (proxy_problem_.empty())
            proxy_problem_ = "The proxy in https_proxy does not lead there.";
        proxy_problem_ += " Without the proxy: ";
        timeout_seconds_ = kAfterProxySeconds;
        set(CURLOPT_CONNECTTIMEOUT, timeout_seconds_);
        return std::nullopt;
    }

    HttpReply run() {
        set(CURLOPT_HTTPHEADER, headers_.get());
        auto result = perform_through_proxy();
        if (!result) {
            set(CURLOPT_PROXY, "");  // ignores http_proxy and its relatives
            result = curl_easy_perform(curl_.get());
        }
        if (error_) std::rethrow_exception(error_);
        if (result != CURLE_OK) throw ConnectionError{proxy_problem_ + describe_failure(*result)};
        reply_.status = static_cast<int>(info<long>(CURLINFO_RESPONSE_CODE));
        reply_.type = header("Content-Type");
        const auto retry = header("Retry-After");
        std::from_chars(retry.data(), retry.data() + retry.size(), reply_.retry_after_seconds);
        return std::move(reply_);
    }

    template <class Value>
    void set(CURLoption option, Value value) {
        if (const auto result = curl_easy_setopt(curl_.get(), option, value); result != CURLE_OK)
            throw ConnectionError{describe_failure(result)};
    }

    template <class Value>
    [[nodiscard]] Value info(CURLINFO what) const {
        Value value{};
        curl_easy_getinfo(curl_.get(), what, &value);
        return value;
    }

    void add_header(const std::string& name, const std::string& value) {
        auto* list = curl_slist_append(headers_.get(), (name + ": " + value).c_str());
        if (list == nullptr) throw std::bad_alloc{};
        if (!headers_) headers_.reset(list);
    }

    [[nodiscard]] std::string header(const char* name) const {
        curl_header* found = nullptr;
        const auto result = curl_easy_header(curl_.get(), name, 0, CURLH_HEADER, -1, &found);
        return result == CURLHE_OK ? found->value : "";
    }

    /// Exceptions must not pass through libcurl.  Returns false after one.
    bool call(const auto& function) {
        try {
            function();
        } catch (...) {
            error_ = std::current_exception();
        }
        return !error_;
    }

    /// libcurl calls this after the handshake, and before it sends the request.
    static int check_server(void* transfer, char*, char*, int, int) {
        auto& self = *static_cast<HttpTransfer*>(transfer);
        self.has_connected_ = true;
        const bool is_accepted = self.call([&self] {
            if (!self.url_.is_tls()) return;
            const auto* session = self.info<curl_tlssessioninfo*>(CURLINFO_TLS_SSL_PTR);
            CertificatePin{self.url_.host_port()}.check(
                inspect_server(session->internals, self.url_.host()), self.first_use_);
        });
        return is_accepted ? CURL_PREREQFUNC_OK : CURL_PREREQFUNC_ABORT;
    }

    static std::size_t send_body(char* bytes, std::size_t, std::size_t size, void* transfer) {
        auto& self = *static_cast<HttpTransfer*>(transfer);
        const auto left = static_cast<std::size_t>(self.streamed_->body_bytes) - self.sent_bytes_;
        std::size_t count = 0;
        const bool has_read = self.call([&] {
            if (left > 0) count = self.streamed_->read_body(std::min(size, left)).copy(bytes, size);
        });
        self.sent_bytes_ += count;
        return has_read ? count : CURL_READFUNC_ABORT;
    }

    void append_to_body(std::string_view bytes) {
        if (reply_.body.empty()) {
            const auto announced = info<curl_off_t>(CURLINFO_CONTENT_LENGTH_DOWNLOAD_T);
            if (announced > 0 && std::cmp_less(announced, kReplyBytesMax))
                reply_.body.reserve(static_cast<std::size_t>(announced));
        }
        reply_.body += bytes;
    }

    template <bool is_body>
    static std::size_t receive(char* bytes, std::size_t, std::size_t size, void* transfer) {
        auto& self = *static_cast<HttpTransfer*>(transfer);
        const bool fits = self.call([&] {
            if (is_body && self.streamed_ != nullptr && self.streamed_->write_response &&
                self.info<long>(CURLINFO_RESPONSE_CODE) == 200)
                return self.streamed_->write_response({bytes, size});
            if ((self.received_bytes_ += size) > kReplyBytesMax)
                throw ConnectionError{"The response of " + self.url_.origin() +
                                      " is larger than 64 MiB."};
            if (is_body) self.append_to_body({bytes, size});
        });
        return fits ? size : 0;
    }

    [[nodiscard]] std::string describe_failure(CURLcode result) const {
        const auto origin = url_.origin();
        switch (result) {
            case CURLE_COULDNT_RESOLVE_HOST:
            case CURLE_COULDNT_CONNECT: return "No node answers at " + origin + ". Is it running?";
            case CURLE_OPERATION_TIMEDOUT:
                return fmt::format("{} did not respond within {} s, or sent too slowly.", origin,
                                   timeout_seconds_);
            case CURLE_SSL_CONNECT_ERROR:
                return "The TLS handshake with " + url_.host() +
                       " failed. The server does not support TLS 1.2 or 1.3, or has too many "
                       "connections. A node that listens only on loopback has an address that "
                       "begins with http://.";
            case CURLE_GOT_NOTHING:
            case CURLE_PARTIAL_FILE:
            case CURLE_SEND_ERROR:
            case CURLE_RECV_ERROR:
                return origin + " closed the connection before the response was complete.";
            case CURLE_UNSUPPORTED_PROTOCOL:
            case CURLE_WEIRD_SERVER_REPLY: return "The response of " + origin + " is not HTTP.";
            default: return "The request to " + origin + " failed: " + curl_easy_strerror(result);
        }
    }

    const HttpUrl& url_;
    long timeout_seconds_;
    FirstUse first_use_;
    CurlPtr<curl_slist, curl_slist_free_all> headers_;
    CurlPtr<CURL, curl_easy_cleanup> curl_{create_curl_handle()};
    HttpReply reply_;
    const StreamedRequest* streamed_ = nullptr;
    std::size_t sent_bytes_ = 0;
    std::size_t received_bytes_ = 0;
    bool has_connected_ = false;
    std::string proxy_problem_;
    std::exception_ptr error_;
};

/// Throws ConnectionError if the redirect must not be followed.
HttpUrl accept_redirect(const HttpUrl& from, const std::string& location, int status,
                        std::string_view method, const HttpBody& body) {
    if (!is_visible_ascii(location))
        throw ConnectionError{from.origin() + " redirects to an address that is not valid."};
    const auto refuse = [&](const char* why) {
        return ConnectionError{fmt::format("{} redirects to {}, but {}. If you trust that address, "
                                           "use it instead.",
                                           from.origin(), location, why)};
    };
    if (from.is_tls() && !location.starts_with("https://")) throw refuse("that is not HTTPS");
    HttpUrl to{location};
    const bool only_reads = method == "GET" || method == "HEAD";
    if (to.origin() != from.origin() && (!only_reads || !body.bearer.empty()))
        throw refuse("credentials and submissions are not sent to another origin");
    if (!only_reads && status != 307 && status != 308)
        throw refuse("this kind of redirect does not keep the body of a request");
    return to;
}

}  // namespace

void follow_proxy_variables() { follows_proxy_variables = has_https_proxy(); }

std::string pin_name(const std::string& url) { return HttpUrl{url}.host_port(); }

HttpReply http_request(std::string_view method, const std::string& url, const HttpBody& body,
                       int timeout_seconds, FirstUse first_use) {
    HttpUrl target{url};
    if (!is_visible_ascii(body.bearer))
        throw ConnectionError{"The access token contains characters that HTTP does not allow."};
    for (int redirects = 0; redirects <= kRedirectsMax; ++redirects) {
        HttpTransfer transfer{target, timeout_seconds, first_use};
        auto reply = transfer.perform(std::string{method}, body);
        const auto location = transfer.location();
        if (location.empty()) return reply;
        target = accept_redirect(target, location, reply.status, method, body);
        first_use = FirstUse::refuse;  // only a server that the user has named gets a pin
    }
    throw ConnectionError{
        fmt::format("{} redirects more than {} times.", HttpUrl{url}.origin(), kRedirectsMax)};
}

HttpReply streamed_request(const std::string& url, const StreamedRequest& request) {
    const auto is_valid = [](const auto& header) { return is_visible_ascii(header.second); };
    if (!is_visible_ascii(request.bearer) || !std::ranges::all_of(request.headers, is_valid))
        throw ConnectionError{"A token or key contains characters that HTTP does not allow."};
    const HttpUrl target{url};
    return HttpTransfer{target, kHttpTimeoutSeconds, FirstUse::pin}.perform(request);
}

}  // namespace http
