// SPDX-License-Identifier: Apache-2.0
// The sockets between the bridge and libtorrent.  None of them blocks.  After a failure, the
// functions return a file that is not open.
#pragma once
#include <string>

#include "os/file.hpp"

namespace tunnel {

/// Listens on any free port of this IPv4 address.
os::File listen_at_alias(const std::string& alias);
os::File accept_at_alias(const os::File& listener);
/// `to` is an IP address of this machine.  IPv6 has only one loopback address, so all callers then
/// come from `to` itself.
os::File connect_from_alias(const std::string& alias, const std::string& to, int port);
/// Returns the own IP:PORT.
std::string name_socket(const os::File& socket);

}  // namespace tunnel
