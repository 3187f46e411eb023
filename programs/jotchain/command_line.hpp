// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace programs {

// Parses the command line.  Only command_line.cpp includes CLI11, because it is slow to compile.

/// An option of a command.
class Option {
  public:
    explicit Option(CLI::Option* option) : option_{option} {}
    Option required() const;
    /// Leaves the option out of the help.
    Option hidden() const;
    /// Refuses a command line with both options.
    Option excludes(Option other) const;
    /// Refuses a command line with this option, but without the other one.
    Option needs(Option other) const;

  private:
    CLI::Option* option_;
};

/// The lowest and the highest value that a number may have.
struct Range {
    std::int64_t min = 0;
    std::int64_t max = 0;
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
    template <std::integral Number>
    Option add_number(const std::string& name, Number& value, Range range, std::string help) {
        return add_number(
            name, [&value](std::int64_t given) { value = static_cast<Number>(given); }, range,
            with_default(name, std::move(help), std::to_string(value)));
    }
    Option add_number(const std::string& name, std::optional<std::int64_t>& value, Range range,
                      std::string help) {
        return add_number(
            name, [&value](std::int64_t given) { value = given; }, range, std::move(help));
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
            std::move(words), with_default(name, std::move(help), preset));
    }

    /// Sets what the command does.
    void set_action(std::function<void()> action) { action_ = std::move(action); }
    void run() const { action_(); }
    [[nodiscard]] const CLI::App* app() const { return app_; }

  private:
    static std::string with_default(const std::string& name, std::string help,
                                    const std::string& value);
    Option add_number(const std::string& name, std::function<void(std::int64_t)> set, Range range,
                      const std::string& help);
    Option add_choice(const std::string& name, std::function<void(std::size_t)> set,
                      std::vector<std::string> words, const std::string& help);

    CLI::App* app_;
    std::shared_ptr<void> options_;
    std::function<void()> action_;
};

struct CommandInfo {
    std::string name;          // of a subcommand with its parent: "wallet new"
    std::string summary;       // one sentence, which the list of commands shows too
    std::string details = {};  // more sentences for the help of this command
    std::string example;
};

/// All commands of the program.
class CommandLine {
  public:
    CommandLine(std::string program, std::string summary, std::string version);
    ~CommandLine();
    CommandLine(const CommandLine&) = delete;
    CommandLine& operator=(const CommandLine&) = delete;

    /// `--help` lists the commands that are added from now on under this heading.
    void begin_section(std::string heading);
    /// Adds a command that does nothing itself, but has subcommands.
    void add_group(const CommandInfo& info);
    /// Requires: the parent of a subcommand has been added before.
    Command& add(const CommandInfo& info);

    /// Returns the command that the user typed.  Returns null if the user asked for the help or the
    /// version, which this function prints.  Throws UsageError.
    const Command* parse(int argc, const char* const* argv);

  private:
    CLI::App* add_app(const CommandInfo& info);

    std::unique_ptr<CLI::App> app_;
    std::string section_;
    std::vector<std::unique_ptr<Command>> commands_;
};

/// Splits a value such as `miner,witness`.  Returns an empty list for an empty text.
std::vector<std::string> split_list(std::string_view list);

}  // namespace programs
