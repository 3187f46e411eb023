// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace cli {

/// The lowest and the highest value that a number may have.
struct Range {
    std::int64_t min = 0;
    std::int64_t max = 0;
};

/// What happens if a setting has a certain kind of value.
struct Consequence {
    std::string condition;  // "Too low"
    std::string text;
};

/// The values of an option as text.  Only a list can have more or fewer than one.
using OptionValues = std::vector<std::string>;

/// Describes an option or an argument of a command.  The reader of the configuration file, its
/// documentation, the man page and the shell completions all work from this description.
struct OptionInfo {
    enum class Kind { flag, text, list, number, choice };

    Kind kind = Kind::text;
    std::string name;        // "--out"; "file" for an argument
    std::string short_name;  // "-o", or empty
    std::string value_name;  // "FILE"; empty for flags and arguments
    std::string help;
    Range range;                       // of a number
    std::vector<std::string> choices;  // of a flag or a choice
    OptionValues preset;               // the default
    bool required = false;
    bool hidden = false;

    /// The heading of a setting in the documentation.  Empty if the option is not a setting.
    std::string topic;
    std::vector<Consequence> consequences;
    /// Writes values into the variable of the option.  Requires: `check_value` returned them.
    std::function<void(const OptionValues&)> set;

    [[nodiscard]] bool is_argument() const { return !name.starts_with('-'); }
    /// A setting is an option that can also come from the environment or the configuration file.
    [[nodiscard]] bool is_setting() const { return !topic.empty(); }
    /// True if the option has a second name that begins with `--no-`.
    [[nodiscard]] bool has_negation() const { return kind == Kind::flag && is_setting(); }
    [[nodiscard]] std::string negation() const { return "--no-" + name.substr(2); }
    /// The name of a setting in the configuration file: `api_port`.
    [[nodiscard]] std::string key() const;
    /// The name of a setting in the environment: `JOTCHAIN_API_PORT`.
    [[nodiscard]] std::string variable() const;
};

/// Returns one value of the option in its normal form, such as `true` for `on`.  Throws UsageError
/// if the option cannot have this value.  The message begins with `origin`.
std::string check_value(const OptionInfo& option, const std::string& text,
                        const std::string& origin);

}  // namespace cli
