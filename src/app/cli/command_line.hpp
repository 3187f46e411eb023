// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/option_info.hpp"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace cli {

// Parses the command line.  Only command_line.cpp includes CLI11, because it is slow to compile.

/// An option of a command.
class Option {
  public:
    Option(CLI::Option* option, OptionInfo& info) : option_{option}, info_{&info} {}
    Option required() const;
    /// Leaves the option out of the help.
    Option hidden() const;
    /// Refuses a command line with both options.
    Option excludes(Option other) const;
    /// Refuses a command line with this option, but without the other one.
    Option needs(Option other) const;

    // These sentences tell an operator what a value of a setting causes.  A number needs the first
    // two, and each other setting needs at least one.
    Option too_low(std::string text) const { return add_consequence("Too low", std::move(text)); }
    Option too_high(std::string text) const { return add_consequence("Too high", std::move(text)); }
    Option if_off(std::string text) const { return add_consequence("If off", std::move(text)); }
    Option if_on(std::string text) const { return add_consequence("If on", std::move(text)); }
    Option if_empty(std::string text) const { return add_consequence("If empty", std::move(text)); }
    Option if_wrong(std::string text) const { return add_consequence("If wrong", std::move(text)); }

  private:
    Option add_consequence(std::string condition, std::string text) const;

    CLI::Option* option_;
    OptionInfo* info_;
};

/// A command with its options, such as `submit` or `wallet new`.
///
/// `name` is written as the help shows it.  "--home DIR" is an option with a value, "--json" is one
/// without a value, and "file" is an argument, which the user gives without its name.  Each option
/// writes its value into a variable, which must exist until the command has run.
///
/// The value that the variable has before is the default.  The help of an option ends with
/// "(default: VALUE)", unless `help` describes the default itself.
class Command {
  public:
    explicit Command(CLI::App* app) : app_{app} {}

    /// Creates the variables for the options of this command.  The command owns them.
    template <class Options>
    Options& make_options() {
        auto options = std::make_shared<Options>();
        options_ = options;
        return *options;
    }

    Option add_text(const std::string& name, std::string& value, std::string help);
    /// An option that may be repeated, or all remaining arguments.
    Option add_list(const std::string& name, std::vector<std::string>& values, std::string help);
    Option add_flag(const std::string& name, bool& value, std::string help);
    /// An option whose value is optional, and follows `=`.  Without one, it gives `true`.  The
    /// values of a repeated option are joined by commas.
    Option add_flag(const std::string& name, std::string& value, std::string help);
    /// A setting that can be on, off or `auto`, which leaves the variable empty.
    Option add_flag(const std::string& name, std::optional<bool>& value, std::string help);
    template <std::integral Number>
    Option add_number(const std::string& name, Number& value, Range range, std::string help) {
        return add_number(
            name, [&value](std::int64_t given) { value = static_cast<Number>(given); }, range,
            std::move(help), std::to_string(value));
    }
    Option add_number(const std::string& name, std::optional<std::int64_t>& value, Range range,
                      std::string help) {
        return add_number(
            name, [&value](std::int64_t given) { value = given; }, range, std::move(help), "");
    }
    /// An option whose value is one of these words.  Each word sets the variable to its value.
    template <class Value>
    Option add_choice(const std::string& name, Value& value,
                      const std::vector<std::pair<std::string, Value>>& choices, std::string help) {
        std::vector<std::string> words;
        std::string preset;
        for (const auto& [word, meaning] : choices) {
            words.push_back(word);
            if (meaning == value) preset = word;
        }
        return add_choice(
            name, [&value, choices](std::size_t index) { value = choices.at(index).second; },
            std::move(words), std::move(help), preset);
    }

    /// The options that are added from now on are settings with this heading.  The function that
    /// `set_preparation` gets must call `apply_settings` (settings.hpp), which sets their
    /// variables.
    void begin_settings(std::string topic) { topic_ = std::move(topic); }
    /// Makes a setting of an option with a value that was added before `begin_settings`.
    Option add_to_settings(const std::string& name);
    void end_settings() { topic_.clear(); }

    /// Sets what happens after the command line was read, and before the action.
    void set_preparation(std::function<void()> prepare) { prepare_ = std::move(prepare); }
    /// Sets what the command does.
    void set_action(std::function<void()> action) { action_ = std::move(action); }
    void run() const;

    [[nodiscard]] const CLI::App* app() const { return app_; }
    /// The options and arguments, in the order in which they were added.
    [[nodiscard]] const std::deque<OptionInfo>& option_infos() const { return infos_; }
    /// Returns a value for each time that the command line contains the option.
    [[nodiscard]] OptionValues given_values(const OptionInfo& option) const;

  private:
    OptionInfo& add_info(OptionInfo::Kind kind, const std::string& name, std::string help,
                         const std::string& preset);
    Option add_checked(OptionInfo& info, const std::string& name);
    Option add_negatable(OptionInfo& info);
    Option add_number(const std::string& name, std::function<void(std::int64_t)> set, Range range,
                      std::string help, const std::string& preset);
    Option add_choice(const std::string& name, std::function<void(std::size_t)> set,
                      std::vector<std::string> words, std::string help, const std::string& preset);

    CLI::App* app_;
    std::shared_ptr<void> options_;
    std::deque<OptionInfo> infos_;  // a deque, because `Option` points into it
    std::string topic_;
    std::function<void()> prepare_;
    std::function<void()> action_;
};

struct CommandInfo {
    std::string name;          // of a subcommand with its parent: "wallet new"
    std::string summary;       // one sentence, which the list of commands shows too
    std::string details = {};  // more sentences for the help of this command
    std::string example;
};

/// A command or a group of commands, for the man page and the shell completions.
struct CommandDescription {
    CommandInfo info;
    std::string section;
    const Command* command = nullptr;  // null for a group
};

/// All commands of the program.
class CommandLine {
  public:
    CommandLine(std::string program, std::string summary, std::string version);
    ~CommandLine();
    CommandLine(const CommandLine&) = delete;
    CommandLine& operator=(const CommandLine&) = delete;

    /// The full help lists the commands that are added from now on under this heading.
    void begin_section(std::string heading);
    /// Adds a command that does nothing itself, but has subcommands.
    void add_group(const CommandInfo& info);
    /// Requires: the parent of a subcommand has been added before.
    Command& add(const CommandInfo& info);
    /// The program's own `--help` lists only these commands, in this order.
    void set_common_commands(std::vector<std::string> names) { common_ = std::move(names); }

    /// Returns what the program's own `--help` prints.
    [[nodiscard]] std::string write_short_help() const;
    /// Returns the help of the command with these words, or without words the list of all commands.
    /// Throws UsageError.
    [[nodiscard]] std::string write_help(std::vector<std::string> words) const;

    /// Returns the command that the user typed.  Returns null if the user asked for the help or the
    /// version, which this function writes to `out`.  Throws UsageError.
    const Command* parse(int argc, const char* const* argv, std::ostream& out);

    /// Returns a command by its name, such as "wallet new".  Requires: it has been added.
    [[nodiscard]] const Command& get(const std::string& name) const;
    /// All commands and groups, in the order of the help.
    [[nodiscard]] const std::vector<CommandDescription>& descriptions() const {
        return descriptions_;
    }

  private:
    CLI::App* add_app(const CommandInfo& info);

    std::unique_ptr<CLI::App> app_;
    std::string section_;
    std::vector<std::string> common_;
    std::vector<std::unique_ptr<Command>> commands_;
    std::vector<CommandDescription> descriptions_;
};

/// Splits a value such as `miner,witness`.  Returns an empty list for an empty text.
std::vector<std::string> split_list(std::string_view list);

}  // namespace cli
