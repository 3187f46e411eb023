// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace store {

inline constexpr const char* kServiceHome = "/var/lib/jotchain";
inline constexpr const char* kServiceConfigFile = "/etc/jotchain/jotchain.toml";

/// True for the data directory of the systemd service, also through a symbolic link.
bool is_service_home(const std::string& home);

/// Returns the configuration file of a data directory, or an empty string if it has none.  This is
/// jotchain.toml in the directory.  Only the directory of the service falls back on
/// kServiceConfigFile: a second node on the machine must not take the ports of the service, and a
/// test network must not be opened to other machines.
std::string find_config_file(const std::string& home);

}  // namespace store
