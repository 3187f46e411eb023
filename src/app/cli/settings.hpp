// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "cli/command_line.hpp"

namespace cli {

// A setting gets its value from the strongest source that has one: the command line, the
// environment, the configuration file, or its default.  Values are never merged, so a list on the
// command line replaces the list in the file.  docs/CONFIGURATION.md explains this for operators.

/// The options that choose the sources of the settings.
struct SettingSources {
    std::string file;                // empty: $JOTCHAIN_CONFIG, or the file of the data directory
    bool only_command_line = false;  // read neither a file nor the environment
};

/// Adds --config and --no-config.
void add_source_options(Command& command, SettingSources& sources);

/// The value that a setting has, and where it comes from.
struct Setting {
    const OptionInfo* option = nullptr;
    OptionValues values;
    std::string source;  // "default", "file", "environment" or "flag"
    std::string origin;  // "default", FILE:LINE, the name of the variable, or the name of the flag
};

struct Configuration {
    std::string file;  // empty if no file was read
    std::vector<Setting> settings;

    /// For error messages: returns a sentence for each of these options that comes from the file or
    /// the environment.  Each sentence begins with a space.
    [[nodiscard]] std::string describe_origins(const std::vector<std::string>& names) const;
};

/// Writes the value of each setting of the command into its variable.  Throws UsageError, with a
/// line for each mistake.  A mistake in the file counts even if a flag replaces the value.
Configuration apply_settings(const Command& command, const SettingSources& sources,
                             const std::string& home);

}  // namespace cli
