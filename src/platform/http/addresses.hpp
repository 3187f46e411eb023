// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

namespace http {

/// From where an IP address can be reached.
enum class Scope {
    local,   // loopback or IPv6 link-local: the address is useless to other machines
    site,    // a private network, usually behind a NAT
    global,  // the internet
};

struct IpAddress {
    Scope scope;
    std::string group;  // the bytes of an IPv4 address, or the first 64 bits of an IPv6 address
};

/// Describes the host of HOST:PORT.  Returns nullopt if the host is a name.
std::optional<IpAddress> parse_ip_address(const std::string& host_port);

/// Returns a key that all addresses of an IPv6 /64 share.  `ip` has neither brackets nor a port.
inline std::string address_group(const std::string& ip) {
    const auto address = parse_ip_address('[' + ip + "]:1");
    return address ? address->group : ip;
}

/// Returns whether a host without brackets and port is `localhost` or a loopback address.
bool is_loopback_host(const std::string& host);

/// Returns the addresses at which others reach a service that listens on `listen`, with IPv6
/// addresses in brackets.  For 0.0.0.0 these are the IPv4 addresses of this machine's network
/// interfaces, or 127.0.0.1 if there is no other.  For :: they include the IPv6 addresses.
std::vector<std::string> addresses_of(const std::string& listen);

}  // namespace http
