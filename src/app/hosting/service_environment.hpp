// SPDX-License-Identifier: Apache-2.0
// All units read their variables from one file.  A command for the service takes the proxy and the
// trusted authorities from it too, so that it reaches what the units reach.
#pragma once
#include <map>
#include <string>

namespace hosting {

inline constexpr const char* kEnvironmentFile = "/etc/default/jotchain";

/// Returns the variables for proxies and authorities in lines NAME=VALUE.  As for systemd, a value
/// can have quotes and backslashes, and the last line for a name counts.
std::map<std::string, std::string> parse_connection_variables(const std::string& text);

/// Sets those of kEnvironmentFile in this process, if it may read that file.  Requires: there is no
/// other thread.
void adopt_service_environment();

}  // namespace hosting
