// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>

#include "base/json.hpp"
#include "cli/command_line.hpp"

namespace cli {

// Writes the settings of a command for people: as an example file, and as a reference.

/// Returns the values of a setting with the type that they have in the configuration file.
base::Json setting_as_json(const OptionInfo& option, const OptionValues& values);
/// Returns a line of the configuration file: `api_port = 8001`.
std::string write_setting_line(const OptionInfo& option, const OptionValues& values);

/// Returns a configuration file that explains each setting, and shows its default in a comment.
/// The settings in `active`, whose keys are the names of options, are set to these values instead.
std::string write_example_config(const Command& command,
                                 const std::map<std::string, OptionValues>& active);
/// Returns the generated part of docs/CONFIGURATION.md.
std::string write_settings_reference(const Command& command);

}  // namespace cli
