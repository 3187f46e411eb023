// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <vector>

namespace cli {

// Parses jotchain.toml.  Only config_file.cpp includes toml++.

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

}  // namespace cli
