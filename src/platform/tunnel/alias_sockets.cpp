// SPDX-License-Identifier: Apache-2.0
#include "tunnel/alias_sockets.hpp"

#include <fmt/format.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <memory>

namespace tunnel {

namespace {

constexpr int kSocketFlags = SOCK_CLOEXEC | SOCK_NONBLOCK;

using SocketAddress = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

SocketAddress parse_socket_address(const std::string& ip, int port) {
    addrinfo hints{};
    hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (::getaddrinfo(ip.c_str(), std::to_string(port).c_str(), &hints, &found) != 0)
        found = nullptr;
    return {found, ::freeaddrinfo};
}

bool bind_to_alias(const os::File& socket, const std::string& alias) {
    const auto address = parse_socket_address(alias, 0);
    return address && ::bind(socket.descriptor(), address->ai_addr, address->ai_addrlen) == 0;
}

/// The kernel would delay short messages, and would keep megabytes for a side that does not read.
os::File tune_socket(int descriptor) {
    const int on = 1;
    const int buffer_bytes = 256 << 10;
    ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    for (const int buffer : {SO_SNDBUF, SO_RCVBUF})
        ::setsockopt(descriptor, SOL_SOCKET, buffer, &buffer_bytes, sizeof buffer_bytes);
    return os::File::adopt(descriptor);
}

}  // namespace

os::File listen_at_alias(const std::string& alias) {
    auto socket = tune_socket(::socket(AF_INET, SOCK_STREAM | kSocketFlags, 0));
    if (!bind_to_alias(socket, alias) || ::listen(socket.descriptor(), 64) != 0) socket.close();
    return socket;
}

os::File accept_at_alias(const os::File& listener) {
    return tune_socket(::accept4(listener.descriptor(), nullptr, nullptr, kSocketFlags));
}

os::File connect_from_alias(const std::string& alias, const std::string& to, int port) {
    const auto target = parse_socket_address(to, port);
    if (!target) return {};
    auto socket = tune_socket(::socket(target->ai_family, SOCK_STREAM | kSocketFlags, 0));
    if ((target->ai_family == AF_INET && !bind_to_alias(socket, alias)) ||
        (::connect(socket.descriptor(), target->ai_addr, target->ai_addrlen) != 0 &&
         errno != EINPROGRESS))
        socket.close();
    return socket;
}

std::string name_socket(const os::File& socket) {
    sockaddr_storage storage{};
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    socklen_t size = sizeof storage;
    std::array<char, NI_MAXHOST> host{};
    std::array<char, NI_MAXSERV> port{};
    if (::getsockname(socket.descriptor(), address, &size) != 0 ||
        ::getnameinfo(address, size, host.data(), host.size(), port.data(), port.size(),
                      NI_NUMERICHOST | NI_NUMERICSERV) != 0)
        return {};
    return storage.ss_family == AF_INET6 ? fmt::format("[{}]:{}", host.data(), port.data())
                                         : fmt::format("{}:{}", host.data(), port.data());
}

}  // namespace tunnel
