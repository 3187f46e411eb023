// SPDX-License-Identifier: Apache-2.0
// The libcurl of Debian 12 has no WebSockets.  So it only connects, through the proxy and with TLS,
// and this file writes the request.
#include "http/upgrade_request.hpp"

#include <fmt/format.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <chrono>
#include <cstring>
#include <memory>
#include <utility>

#include "base/base64.hpp"
#include "http/addresses.hpp"
#include "http/outside_curl.hpp"
#include "http/outside_request.hpp"
#include "http/upgrade_reply.hpp"
#include "os/random.hpp"

namespace http {

namespace {

constexpr std::size_t kUpgradeHeaderBytesMax = 16'384;

using CurlHandle = std::unique_ptr<CURL, decltype(&curl_easy_cleanup)>;

class CurlLine final : public Line {
  public:
    explicit CurlLine(CurlHandle curl) : curl_{std::move(curl)} {
        curl_easy_getinfo(curl_.get(), CURLINFO_ACTIVESOCKET, &socket_);
    }

    [[nodiscard]] int descriptor() const override { return socket_; }
    void send(std::string bytes) override {
        waiting_ += bytes;
        flush();
    }
    bool flush() override {
        while (sent_ < sending_.size() || !waiting_.empty()) {
            if (sent_ == sending_.size()) {
                sending_ = std::exchange(waiting_, {});
                sent_ = 0;
            }
            std::size_t count = 0;
            if (curl_easy_send(curl_.get(), sending_.data() + sent_, sending_.size() - sent_,
                               &count) != CURLE_OK)
                return false;
            sent_ += count;
        }
        return true;
    }
    std::optional<std::size_t> receive(std::span<char> buffer) override {
        std::size_t count = 0;
        const auto result = curl_easy_recv(curl_.get(), buffer.data(), buffer.size(), &count);
        if (result == CURLE_AGAIN) return 0;
        return result == CURLE_OK && count > 0 ? std::optional{count} : std::nullopt;
    }

  private:
    CurlHandle curl_;
    curl_socket_t socket_ = CURL_SOCKET_BAD;
    std::string sending_;  // OpenSSL must get the same address again, so it does not grow
    std::size_t sent_ = 0;
    std::string waiting_;
};

/// Returns true if the name of the proxy leads to this address.  libcurl does not say whether it
/// dials the proxy, and that can have the port of the server.
bool is_address_of_proxy(const curl_sockaddr& address) {
    auto url = read_https_proxy();
    if (url.empty()) return false;
    if (!url.contains("://")) url = "http://" + url;
    auto host = url_part(url, CURLUPART_HOST);
    std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
    addrinfo* first = nullptr;
    if (::getaddrinfo(host.c_str(), url_part(url, CURLUPART_PORT).c_str(), nullptr, &first) != 0)
        return false;
    const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner{first, ::freeaddrinfo};
    for (const auto* one = first; one != nullptr; one = one->ai_next)
        if (one->ai_addrlen == address.addrlen &&
            std::memcmp(one->ai_addr, &address.addr, address.addrlen) == 0)
            return true;
    return false;
}

/// Checks the address that libcurl really uses, because a name can change between two lookups.
struct AddressCheck {
    const UpgradeRequest& request;
    std::string port = url_part(request.origin, CURLUPART_PORT);
    bool has_refused = false;

    static curl_socket_t open_socket(void* check, curlsocktype, curl_sockaddr* to) {
        auto& self = *static_cast<AddressCheck*>(check);
        std::array<char, NI_MAXHOST> host{};
        std::array<char, NI_MAXSERV> service{};
        if (::getnameinfo(&to->addr, to->addrlen, host.data(), host.size(), service.data(),
                          service.size(), NI_NUMERICHOST | NI_NUMERICSERV) != 0)
            return CURL_SOCKET_BAD;
        if (self.port != service.data() || !self.request.may_dial ||
            self.request.may_dial(fmt::format("[{}]:{}", host.data(), self.port)) ||
            is_address_of_proxy(*to))
            return ::socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
        self.has_refused = true;
        return CURL_SOCKET_BAD;
    }
};

std::unique_ptr<Line> connect_line(const UpgradeRequest& request, const std::stop_token& stop) {
    const auto host_port = outside_host(request.origin).value_or("");
    if (request.may_dial && parse_ip_address(host_port) && !request.may_dial(host_port))
        throw AddressRefused{};
    CurlHandle curl{curl_easy_init(), curl_easy_cleanup};
    AddressCheck check{request};
    {
        const OutsideOptions set{curl.get(), stop};
        set(CURLOPT_URL, request.origin.c_str());
        set(CURLOPT_PROTOCOLS_STR, "http,https");
        if (is_loopback_host(url_part(request.origin, CURLUPART_HOST))) set(CURLOPT_PROXY, "");
        set(CURLOPT_CONNECT_ONLY, 1L);
        set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});  // otherwise TLS agrees on HTTP/2
        set(CURLOPT_CONNECTTIMEOUT, long{kUpgradeSeconds});
        set(CURLOPT_USERAGENT, "jotchain");
        set(CURLOPT_OPENSOCKETFUNCTION, &AddressCheck::open_socket);
        set(CURLOPT_OPENSOCKETDATA, &check);
        const auto result = perform_outside(curl.get());
        if (result != CURLE_OK && check.has_refused) throw AddressRefused{};
        if (result != CURLE_OK) throw ConnectionError{describe_transfer_error(curl.get(), result)};
    }
    return std::make_unique<CurlLine>(std::move(curl));
}

/// Reads single bytes, so that no frame is taken with the header.
std::string read_upgrade_header(Line& line, std::chrono::steady_clock::time_point deadline,
                                const std::stop_token& stop) {
    std::string header;
    while (!header.ends_with("\r\n\r\n") && header.size() < kUpgradeHeaderBytesMax) {
        if (stop.stop_requested() || std::chrono::steady_clock::now() > deadline)
            throw ConnectionError{"It does not answer in time."};
        line.flush();
        char byte = 0;
        const auto count = line.receive({&byte, 1});
        if (!count) throw ConnectionError{"It closes the connection without an answer."};
        if (pollfd readable{line.descriptor(), POLLIN, 0}; *count == 0)
            ::poll(&readable, 1, 100);
        else
            header += byte;
    }
    return header;
}

}  // namespace

std::unique_ptr<Line> request_upgrade(const UpgradeRequest& request, const std::stop_token& stop) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{kUpgradeSeconds};
    auto line = connect_line(request, stop);
    const auto key = base::base64(os::random_bytes(16));
    line->send(fmt::format(
        "GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: jotchain\r\nUpgrade: websocket\r\n"
        "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {}\r\n{}\r\n",
        request.target, request.origin.substr(request.origin.find("://") + 3), key,
        request.authorization.empty() ? "" : "Authorization: " + request.authorization + "\r\n"));
    const auto header = read_upgrade_header(*line, deadline, stop);
    const auto status = header.ends_with("\r\n\r\n") ? read_upgrade_status(header, key) : 0;
    if (status == 0) throw ConnectionError{"Its answer does not open a WebSocket."};
    if (status != 101) throw UpgradeRefused{status};
    return line;
}

bool accepts_connections(const std::string& host_port) {
    const CurlHandle curl{curl_easy_init(), curl_easy_cleanup};
    const std::stop_token never;
    const OutsideOptions set{curl.get(), never};
    set(CURLOPT_URL, ("http://" + host_port).c_str());
    set(CURLOPT_PROXY, "");
    set(CURLOPT_CONNECT_ONLY, 1L);
    set(CURLOPT_CONNECTTIMEOUT, 5L);
    return curl_easy_perform(curl.get()) == CURLE_OK;
}

}  // namespace http
