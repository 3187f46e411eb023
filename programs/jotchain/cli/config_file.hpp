// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <vector>

namespace programs {

// Finds and parses jotchain.toml.  Only config_file.cpp includes toml++.

inline constexpr const char* kServiceHome = "/var/lib/jotchain";
inline constexpr const char* kServiceConfigFile = "/etc/jotchain/jotchain.toml";

/// True for the data directory of the systemd service, also through a symbolic link.
bool is_service_home(const std::string& home);

/// Returns the configuration file of a data directory, or an empty string if it has none.  This is
/// jotchain.toml in the directory.  Only the directory of the service falls back on
/// kServiceConfigFile: a second node on the machine must not take the ports of the service, and a
/// test network must not be opened to other machines.
std::string find_config_file(const std::string& home);

/// A key at the top level of the file, with its value.
struct ConfigEntry {
    enum class Type { boolean, integer, string, strings, section, other };

    std::string key;
    std::size_t line = 0;
    Type type = Type::other;
    std::vector<std::string> values;  // as text; empty for `section` and `other`
};

/// Returns the entries in the order of their lines.  Throws UsageError if the file cannot be read
/// or is not TOML.
std::vector<ConfigEntry> read_config_file(const std::string& path);

}  // namespace programs
