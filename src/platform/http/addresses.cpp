// SPDX-License-Identifier: Apache-2.0
#include "http/addresses.hpp"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include <array>
#include <cstdint>

namespace http {

namespace {

Scope scope_of(const in_addr& address) {
    const auto is_in = [&](std::uint32_t first, std::uint32_t second, unsigned bits) {
        return (ntohl(address.s_addr) ^ (first << 24U | second << 16U)) >> (32 - bits) == 0;
    };
    if (is_in(0, 0, 8) || is_in(127, 0, 8)) return Scope::local;
    const bool is_private = is_in(10, 0, 8) || is_in(100, 64, 10) || is_in(169, 254, 16) ||
                            is_in(172, 16, 12) || is_in(192, 168, 16);  // RFC 6890
    return is_private ? Scope::site : Scope::global;
}

Scope scope_of(const in6_addr& address) {
    // ::/8 contains the loopback address and other spellings of IPv4 addresses.
    if (address.s6_addr[0] == 0 || IN6_IS_ADDR_LINKLOCAL(&address)) return Scope::local;
    return (address.s6_addr[0] & 0xFEU) == 0xFCU ? Scope::site : Scope::global;  // RFC 4193
}

std::string write_host(int family, const void* address) {
    std::array<char, INET6_ADDRSTRLEN> buffer{};
    const std::string text = ::inet_ntop(family, address, buffer.data(), buffer.size());
    return family == AF_INET6 ? '[' + text + ']' : text;
}

}  // namespace

std::optional<IpAddress> parse_ip_address(const std::string& host_port) {
    auto host = host_port.substr(0, host_port.rfind(':'));
    if (host.starts_with('[')) host = host.substr(1, host.find_first_of("%]") - 1);
    if (in_addr v4{}; ::inet_pton(AF_INET, host.c_str(), &v4) == 1)
        return IpAddress{scope_of(v4), {reinterpret_cast<const char*>(&v4), 4}};
    if (in6_addr v6{}; ::inet_pton(AF_INET6, host.c_str(), &v6) == 1)
        return IpAddress{scope_of(v6), {reinterpret_cast<const char*>(&v6), 8}};
    return std::nullopt;
}

bool is_loopback_host(const std::string& host) {
    if (in_addr v4{}; ::inet_pton(AF_INET, host.c_str(), &v4) == 1)
        return ntohl(v4.s_addr) >> 24U == 127;
    if (in6_addr v6{}; ::inet_pton(AF_INET6, host.c_str(), &v6) == 1)
        return IN6_IS_ADDR_LOOPBACK(&v6);
    return host == "localhost";
}

std::vector<std::string> addresses_of(const std::string& listen) {
    if (listen != "0.0.0.0" && listen != "::")
        return {listen.contains(':') ? '[' + listen + ']' : listen};
    std::vector<std::string> addresses;
    ifaddrs* all = nullptr;
    if (::getifaddrs(&all) != 0) return {"127.0.0.1"};
    for (const ifaddrs* at = all; at != nullptr; at = at->ifa_next) {
        const bool up = (at->ifa_flags & IFF_UP) != 0 && (at->ifa_flags & IFF_LOOPBACK) == 0;
        if (!up || at->ifa_addr == nullptr) continue;
        if (at->ifa_addr->sa_family == AF_INET) {
            const auto& v4 = reinterpret_cast<const sockaddr_in*>(at->ifa_addr)->sin_addr;
            addresses.push_back(write_host(AF_INET, &v4));
        } else if (at->ifa_addr->sa_family == AF_INET6 && listen == "::") {
            const auto& v6 = reinterpret_cast<const sockaddr_in6*>(at->ifa_addr)->sin6_addr;
            if (scope_of(v6) != Scope::local) addresses.push_back(write_host(AF_INET6, &v6));
        }
    }
    ::freeifaddrs(all);
    if (addresses.empty()) addresses.emplace_back("127.0.0.1");
    return addresses;
}

}  // namespace http
