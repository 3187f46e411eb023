// SPDX-License-Identifier: Apache-2.0
#include "node/http_client.hpp"

#include <netdb.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "node/addresses.hpp"
#include "node/certificate_pin.hpp"
#include "node/http_tls.hpp"

namespace node {

namespace {

constexpr std::size_t kReplyBytesMax = 64 << 20;

struct Socket {
    int fd = -1;
    Socket() = default;
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;
    ~Socket() {
        if (fd >= 0) ::close(fd);
    }
};

struct Address {
    bool tls = false;
    std::string host_port;  // as in the Host header
    std::string host;       // without brackets
    std::string port;
    std::string path;

    [[nodiscard]] std::string origin() const { return (tls ? "https://" : "http://") + host_port; }
};

/// Other characters could end a line of the request and begin another header.
bool is_visible_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

Address parse_url(const std::string& url) {
    Address to;
    to.tls = url.starts_with("https://");
    if (!to.tls && !url.starts_with("http://"))
        throw ConnectionError{"This address does not begin with http:// or https://: " + url};
    const auto rest = url.substr(url.find("//") + 2);
    const auto slash = std::min(rest.find('/'), rest.size());
    to.host_port = rest.substr(0, slash);
    to.path = slash < rest.size() ? rest.substr(slash) : "/";
    const auto colon = to.host_port.rfind(':');
    const bool ported = colon != std::string::npos && !to.host_port.ends_with(']');
    to.host = to.host_port.substr(0, ported ? colon : std::string::npos);
    if (to.host.starts_with('[') && to.host.ends_with(']'))
        to.host = to.host.substr(1, to.host.size() - 2);
    to.port = ported ? to.host_port.substr(colon + 1) : (to.tls ? "443" : "80");
    // Each server has one spelling, because another one would have another pin.
    for (char& c : to.host) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    std::uint16_t port = 0;
    std::from_chars(to.port.data(), to.port.data() + to.port.size(), port);
    if (to.host.empty() || to.port != std::to_string(port) || !is_visible_ascii(to.host) ||
        to.path.find_first_of("\r\n") != std::string::npos)
        throw ConnectionError{"This address does not have the form https://HOST:PORT/PATH: " + url};
    if (!to.tls && !is_loopback_host(to.host))
        throw ConnectionError{
            "Others could read and change a request to " + to.origin() +
            ", so http:// is allowed only for localhost and loopback addresses. Use https://" +
            to.host_port + '.'};
    return to;
}

void connect(Socket& socket, const Address& to, int timeout_seconds) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (::getaddrinfo(to.host.c_str(), to.port.c_str(), &hints, &found) == 0) {
        for (const addrinfo* at = found; at != nullptr && socket.fd < 0; at = at->ai_next) {
            socket.fd = ::socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
            const timeval limit{timeout_seconds, 0};
            ::setsockopt(socket.fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
            ::setsockopt(socket.fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof limit);
            if (::connect(socket.fd, at->ai_addr, at->ai_addrlen) == 0) continue;
            ::close(socket.fd);
            socket.fd = -1;
        }
        ::freeaddrinfo(found);
    }
    if (socket.fd < 0)
        throw ConnectionError{"No node answers at " + to.origin() + ". Is it running?"};
}

/// `name` must be lowercase.  Returns an empty string if there is no such header.
std::string header_value(std::string_view head, std::string_view name) {
    const auto lower = [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    };
    while (!head.empty()) {
        const auto end = std::min(head.find("\r\n"), head.size());
        const auto line = head.substr(0, end);
        head.remove_prefix(std::min(end + 2, head.size()));
        if (line.size() > name.size() && line[name.size()] == ':' &&
            std::ranges::equal(line.substr(0, name.size()), name, {}, lower)) {
            auto value = line.substr(name.size() + 1);
            while (value.starts_with(' ')) value.remove_prefix(1);
            return std::string{value};
        }
    }
    return {};
}

}  // namespace

std::string pin_name(const std::string& url) {
    auto to = parse_url(url);
    if (to.host.ends_with('.')) to.host.pop_back();
    return (to.host.contains(':') ? '[' + to.host + ']' : to.host) + ':' + to.port;
}

HttpReply http_request(std::string_view method, const std::string& url, const HttpBody& body,
                       int timeout_seconds, FirstUse first_use) {
    const auto address = parse_url(url);
    if (!is_visible_ascii(body.bearer))
        throw ConnectionError{"The access token contains characters that HTTP does not allow."};
    Socket socket;
    connect(socket, address, timeout_seconds);
    std::optional<TlsClient> tls;
    if (address.tls)
        tls.emplace(socket.fd, address.host, [&](const ServerCertificate& certificate) {
            CertificatePin{pin_name(url)}.check(certificate, first_use);
        });
    std::string out{method};
    out += ' ' + address.path + " HTTP/1.1\r\nHost: " + address.host_port +
           "\r\nConnection: close\r\nContent-Length: " + std::to_string(body.bytes.size()) + "\r\n";
    if (!body.type.empty()) out.append("Content-Type: ").append(body.type).append("\r\n");
    if (!body.bearer.empty())
        out.append("Authorization: Bearer ").append(body.bearer).append("\r\n");
    out.append("\r\n").append(body.bytes);
    for (std::string_view rest = out; !rest.empty();) {
        const auto sent =
            tls ? tls->send(rest) : ::send(socket.fd, rest.data(), rest.size(), MSG_NOSIGNAL);
        if (sent <= 0) break;  // the response may be there already
        rest.remove_prefix(static_cast<std::size_t>(sent));
    }
    const auto closed_early = [&address] {
        return ConnectionError{address.origin() +
                               " closed the connection before the response was complete."};
    };
    std::string in;
    std::string piece(65'536, '\0');
    std::size_t expected = 0;  // bytes of the whole response, if it has a Content-Length
    while (expected == 0 || in.size() < expected) {
        const auto got =
            tls ? tls->receive(piece) : ::recv(socket.fd, piece.data(), piece.size(), 0);
        if (got < 0 && errno == EAGAIN)
            throw ConnectionError{address.origin() + " did not respond within " +
                                  std::to_string(timeout_seconds) + " s."};
        if (got < 0 || (got == 0 && expected > 0)) throw closed_early();
        if (got == 0) break;
        in.append(piece, 0, static_cast<std::size_t>(got));
        if (in.size() > kReplyBytesMax)
            throw ConnectionError{"The response of " + address.origin() +
                                  " is larger than 64 MiB."};
        const auto end = in.find("\r\n\r\n");
        if (end == std::string::npos) continue;
        std::size_t length = 0;
        const auto stated = header_value(std::string_view{in}.substr(0, end), "content-length");
        std::from_chars(stated.data(), stated.data() + stated.size(), length);
        if (!stated.empty()) expected = end + 4 + length;
    }
    const auto end = in.find("\r\n\r\n");
    HttpReply reply;
    if (end == std::string::npos || !in.starts_with("HTTP/1.") || in.size() < 12 ||
        std::from_chars(in.data() + 9, in.data() + 12, reply.status).ec != std::errc{})
        throw closed_early();
    reply.type = header_value(std::string_view{in}.substr(0, end), "content-type");
    const auto retry = header_value(std::string_view{in}.substr(0, end), "retry-after");
    std::from_chars(retry.data(), retry.data() + retry.size(), reply.retry_after_seconds);
    reply.body = in.substr(end + 4);
    return reply;
}

}  // namespace node
