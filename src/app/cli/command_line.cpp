// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <sstream>

#include "base/assert.hpp"
#include "base/id.hpp"
#include "base/nearest.hpp"
#include "cli/text_layout.hpp"
#include "client/errors.hpp"

namespace cli {

using namespace client;

namespace {

void replace_other_spelling(std::vector<std::string>& words) {
    if (!words.empty() && words.front() == "notarize") words.front() = "notarise";
}

constexpr std::size_t kWidth = 80;          // columns of the help
constexpr std::size_t kOptionColumn = 26;   // in which descriptions of options begin
constexpr std::size_t kCommandColumn = 15;  // in which descriptions of commands begin

// CLI11 2.4 refuses a command with the argument `wallet` and the option `--wallet`.  So it knows
// each argument by a name that ends with this character.
constexpr char kArgumentMark = '\x7f';

std::string unmark_arguments(std::string text) {
    std::erase(text, kArgumentMark);
    return text;
}

/// Formats the text of `--help`.
class HelpFormatter final : public CLI::Formatter {
  public:
    HelpFormatter() {
        column_width(kOptionColumn);
        label("Positionals", "Arguments");
        label("SUBCOMMAND", "COMMAND");
    }
    std::string make_help(const CLI::App* app, std::string name,
                          CLI::AppFormatMode mode) const override {
        // CLI11 prints an empty line more if a command has hidden options.
        return CLI::detail::find_and_replace(CLI::Formatter::make_help(app, std::move(name), mode),
                                             "\n\n\n", "\n\n");
    }
    std::string make_description(const CLI::App* app) const override {
        auto description = app->get_description();
        std::ranges::replace(description, '\n', ' ');
        return wrap_text(description, kWidth) + "\n\n";
    }
    std::string make_subcommand(const CLI::App* app) const override {
        const auto description = app->get_description();
        const auto summary = std::string_view{description}.substr(0, description.find('\n'));
        std::stringstream out;
        CLI::detail::format_help(out, app->get_name(), wrap_text(summary, kWidth - kCommandColumn),
                                 kCommandColumn);
        return out.str();
    }
    std::string make_option_name(const CLI::Option* option, bool is_argument) const override {
        if (!option->get_fnames().empty()) return "--[no-]" + option->get_lnames().front();
        return unmark_arguments(CLI::Formatter::make_option_name(option, is_argument));
    }
    std::string make_option_opts(const CLI::Option* option) const override {
        const auto& value = option->get_option_text();
        return value.empty() ? "" : ' ' + value;
    }
    std::string make_option_desc(const CLI::Option* option) const override {
        return wrap_text(option->get_description(), kWidth - kOptionColumn);
    }
};

// Ids of wallets and keys can begin with `-`, but CLI11 takes such words for options.  So they get
// this character in front while CLI11 reads the command line.
constexpr char kIdMark = '\x1f';

std::string mark_id(std::string word) {
    const bool is_id = word.starts_with('-') && base::id_from_text<base::WalletId>(word);
    return is_id ? kIdMark + word : word;
}

std::string unmark_id(std::string word) {
    return word.starts_with(kIdMark) ? word.substr(1) : word;
}

/// `--home` of "--home DIR".
std::string option_name(const std::string& name) { return name.substr(0, name.find(' ')); }

std::string name_for_parser(const std::string& name) {
    return name.starts_with('-') ? option_name(name) : option_name(name) + kArgumentMark;
}

/// `DIR` of "--home DIR"; empty if there is none.
std::string value_name(const std::string& name) {
    const auto space = name.find(' ');
    return space == std::string::npos ? "" : name.substr(space + 1);
}

/// `jotchain wallet new`
std::string full_name(const CLI::App& app) {
    const auto* parent = app.get_parent();
    return parent == nullptr ? app.get_name() : full_name(*parent) + ' ' + app.get_name();
}

/// The innermost command that was recognised.
const CLI::App& typed_command(const CLI::App& program) {
    const auto typed = program.get_subcommands();
    return typed.empty() ? program : typed_command(*typed.back());
}

std::vector<std::string> names_of_subcommands(const CLI::App& app) {
    std::vector<std::string> names;
    for (const auto* command : app.get_subcommands([](const CLI::App*) { return true; }))
        names.push_back(command->get_name());
    return names;
}

std::string see_help(const CLI::App& command) {
    if (command.get_parent() == nullptr) return " See `" + command.get_name() + " help --all`.";
    return " See `" + full_name(command) + " --help`.";
}

std::string did_you_mean(const std::string& typed, const std::vector<std::string>& known,
                         const CLI::App& command) {
    const auto meant = base::closest_match(typed, known);
    return meant.empty() ? see_help(command) : " Did you mean " + meant + '?';
}

std::string describe_unknown(const CLI::App& command, const std::string& word) {
    if (word.starts_with('-')) {
        const auto name = word.substr(0, word.find('='));
        if (command.get_option_no_throw(name) != nullptr)
            return "Write " + name + " after `" + full_name(command) + "`.";
        std::vector<std::string> known;
        for (const auto* option : command.get_options())
            for (const auto& other : option->get_lnames()) known.push_back("--" + other);
        return "Unknown option: " + name + '.' + did_you_mean(name, known, command);
    }
    const auto commands = names_of_subcommands(command);
    if (commands.empty()) return "Unexpected argument: " + word + '.' + see_help(command);
    return "Unknown command: " + word + '.' + did_you_mean(word, commands, command);
}

std::string describe_missing(const CLI::App& command) {
    for (const auto* option : command.get_options())
        if (option->get_required() && option->count() == 0)
            return std::string{option->get_positional() ? "Missing argument: "
                                                        : "Missing option: "} +
                   option->get_name() + '.' + see_help(command);
    std::string names;
    if (command.get_parent() != nullptr)
        for (const auto& name : names_of_subcommands(command))
            names += (names.empty() ? " Commands of `" + full_name(command) + "`: " : ", ") + name;
    return "No command given." + (names.empty() ? "" : names + '.') + see_help(command);
}

/// Says what is wrong with a command line, and how to correct it.
std::string describe_mistake(const CLI::App& program, const CLI::ParseError& error) {
    const auto& command = typed_command(program);
    const std::string text = error.what();
    if (const auto unknown = program.remaining(true); !unknown.empty())
        return describe_unknown(command, unmark_id(unknown.front()));
    if (dynamic_cast<const CLI::RequiredError*>(&error) != nullptr)
        return describe_missing(command);
    if (dynamic_cast<const CLI::ArgumentMismatch*>(&error) != nullptr)
        return text.substr(0, text.find(':')) +
               (text.find("At Most") == std::string::npos ? " needs a value."
                                                          : " was given more than once.") +
               see_help(command);
    const std::string_view excludes = " excludes ";
    if (const auto at = text.find(excludes); at != std::string::npos)
        return "Use either " + text.substr(0, at) + " or " + text.substr(at + excludes.size()) +
               ", not both.";
    return text + (text.ends_with('.') ? "" : ".");
}

/// An option between a command and its subcommand would have no effect.
void check_parent_options(const CLI::App& command) {
    for (const auto* parent = command.get_parent(); parent != nullptr;
         parent = parent->get_parent())
        for (const auto* option : parent->get_options())
            if (option->count() > 0)
                throw UsageError{"Write " + option->get_name() + " after `" + full_name(command) +
                                 "`."};
}

}  // namespace

Option Option::required() const {
    option_->required();
    info_->required = true;
    return *this;
}

Option Option::hidden() const {
    option_->group("");
    info_->hidden = true;
    return *this;
}

Option Option::excludes(Option other) const {
    option_->excludes(other.option_);
    return *this;
}

Option Option::needs(Option other) const {
    option_->needs(other.option_);
    return *this;
}

Option Option::add_consequence(std::string condition, std::string text) const {
    info_->consequences.push_back({std::move(condition), std::move(text)});
    return *this;
}

OptionInfo& Command::add_info(OptionInfo::Kind kind, const std::string& name, std::string help,
                              const std::string& preset) {
    auto& info = infos_.emplace_back();
    info.kind = kind;
    info.name = option_name(name);
    if (const auto comma = info.name.find(','); comma != std::string::npos) {
        info.short_name = info.name.substr(0, comma);
        info.name.erase(0, comma + 1);
    }
    info.value_name = value_name(name);
    info.help = std::move(help);
    if (!info.value_name.empty() && !preset.empty() && !info.help.contains("(default"))
        info.help += " (default: " + preset + ')';
    if (kind != OptionInfo::Kind::list) info.preset = {preset};
    info.topic = topic_;
    return info;
}

Option Command::add_text(const std::string& name, std::string& value, std::string help) {
    auto& info = add_info(OptionInfo::Kind::text, name, std::move(help), value);
    info.set = [&value](const OptionValues& given) { value = given.front(); };
    auto* option = app_->add_option(name_for_parser(name), value, info.help);
    option->transform(unmark_id);
    return {option->option_text(info.value_name), info};
}

Option Command::add_list(const std::string& name, std::vector<std::string>& values,
                         std::string help) {
    auto& info = add_info(OptionInfo::Kind::list, name, std::move(help), "");
    info.preset = values;
    info.set = [&values](const OptionValues& given) { values = given; };
    auto* option = app_->add_option(name_for_parser(name), values, info.help);
    // One value after each `--peer`: the next word may be an argument.
    if (name.starts_with('-')) option->allow_extra_args(false);
    option->transform(unmark_id);
    return {option->option_text(info.value_name), info};
}

Option Command::add_flag(const std::string& name, bool& value, std::string help) {
    auto& info = add_info(OptionInfo::Kind::flag, name, std::move(help), value ? "true" : "false");
    info.choices = {"true", "false"};
    info.set = [&value](const OptionValues& given) { value = given.front() == "true"; };
    if (info.is_setting()) return add_negatable(info);
    return {app_->add_flag(name, value, info.help), info};
}

Option Command::add_flag(const std::string& name, std::optional<bool>& value, std::string help) {
    auto& info = add_info(OptionInfo::Kind::flag, name, std::move(help), "auto");
    JOT_ASSERT(info.is_setting());
    info.choices = {"true", "false", "auto"};
    info.set = [&value](const OptionValues& given) {
        value.reset();
        if (given.front() != "auto") value = given.front() == "true";
    };
    return add_negatable(info);
}

Option Command::add_flag(const std::string& name, std::string& value, std::string help) {
    auto& info = add_info(OptionInfo::Kind::flag, name, std::move(help), "");
    auto* option = app_->add_flag(name)->description(info.help)->take_all();
    option->each([&value](const std::string& given) {
        value = value.empty() || given == "true" ? given
                : value == "true"                ? value
                                                 : value + ',' + given;
    });
    return {option, info};
}

Option Command::add_negatable(OptionInfo& info) {
    return {app_->add_flag(info.name + ",!" + info.negation())->description(info.help), info};
}

Option Command::add_checked(OptionInfo& info, const std::string& name) {
    const auto parse = [&info](const std::string& text) {
        try {
            info.set({check_value(info, text, info.name)});
        } catch (const UsageError& error) {
            throw CLI::ValidationError{error.what()};  // so that --help still has precedence
        }
    };
    auto* option = app_->add_option_function<std::string>(name_for_parser(name), parse, info.help);
    return {option->option_text(info.value_name), info};
}

Option Command::add_number(const std::string& name, std::function<void(std::int64_t)> set,
                           Range range, std::string help, const std::string& preset) {
    auto& info = add_info(OptionInfo::Kind::number, name, std::move(help), preset);
    info.range = range;
    info.set = [set = std::move(set)](const OptionValues& given) {
        set(std::stoll(given.front()));
    };
    return add_checked(info, name);
}

Option Command::add_choice(const std::string& name, std::function<void(std::size_t)> set,
                           std::vector<std::string> words, std::string help,
                           const std::string& preset) {
    auto& info = add_info(OptionInfo::Kind::choice, name, std::move(help), preset);
    info.choices = std::move(words);
    info.set = [&info, set = std::move(set)](const OptionValues& given) {
        const auto found = std::ranges::find(info.choices, given.front());
        set(static_cast<std::size_t>(found - info.choices.begin()));
    };
    return add_checked(info, name);
}

Option Command::add_to_settings(const std::string& name) {
    const auto info = std::ranges::find(infos_, name, &OptionInfo::name);
    JOT_ASSERT(info != infos_.end() && info->kind != OptionInfo::Kind::flag);
    info->topic = topic_;
    return {app_->get_option(name), *info};
}

void Command::run() const {
    if (prepare_) prepare_();
    action_();
}

OptionValues Command::given_values(const OptionInfo& option) const {
    return app_->get_option(name_for_parser(option.name))->results();
}

CommandLine::CommandLine(std::string program, std::string summary, std::string version)
    : app_{std::make_unique<CLI::App>(std::move(summary), std::move(program))} {
    app_->formatter(std::make_shared<HelpFormatter>());
    app_->set_help_flag("-h,--help", "show this help");
    app_->set_version_flag("--version", std::move(version), "show the version");
    app_->require_subcommand(1);
}

CommandLine::~CommandLine() = default;

void CommandLine::begin_section(std::string heading) { section_ = std::move(heading); }

CLI::App* CommandLine::add_app(const CommandInfo& info) {
    const auto space = info.name.rfind(' ');
    const bool top = space == std::string::npos;
    auto* parent = top ? app_.get() : app_->get_subcommand(info.name.substr(0, space));
    // The list of commands shows only the first line.
    const auto description = info.summary + (info.details.empty() ? "" : '\n' + info.details);
    auto* app = parent->add_subcommand(top ? info.name : info.name.substr(space + 1), description);
    app->group(top ? section_ : "Commands");
    app->require_subcommand(0, 1);
    app->footer("Example:\n  " + info.example);
    descriptions_.push_back({info, section_, nullptr});
    return app;
}

void CommandLine::add_group(const CommandInfo& info) { add_app(info)->require_subcommand(1); }

Command& CommandLine::add(const CommandInfo& info) {
    auto& command = *commands_.emplace_back(std::make_unique<Command>(add_app(info)));
    descriptions_.back().command = &command;
    return command;
}

const Command& CommandLine::get(const std::string& name) const {
    const auto found = std::ranges::find_if(
        descriptions_, [&name](const CommandDescription& one) { return one.info.name == name; });
    JOT_ASSERT(found != descriptions_.end() && found->command != nullptr);
    return *found->command;
}

std::string CommandLine::write_short_help() const {
    const HelpFormatter formatter;
    const auto& program = app_->get_name();
    auto text = formatter.make_description(app_.get()) + formatter.make_usage(app_.get(), program) +
                "\nCommon commands:\n";
    for (const auto& name : common_) text += formatter.make_subcommand(app_->get_subcommand(name));
    return text + formatter.make_groups(app_.get(), CLI::AppFormatMode::Normal) + "\n`" + program +
           " help --all` lists all commands. `" + program + " help COMMAND` explains one.\n";
}

std::string CommandLine::write_help(std::vector<std::string> words) const {
    replace_other_spelling(words);
    const CLI::App* command = app_.get();
    for (const auto& word : words) {
        if (std::ranges::count(names_of_subcommands(*command), word) == 0)
            throw UsageError{describe_unknown(*command, word)};
        command = command->get_subcommand(word);
    }
    return HelpFormatter{}.make_help(command, full_name(*command), CLI::AppFormatMode::Normal);
}

const Command* CommandLine::parse(int argc, const char* const* argv, std::ostream& out) {
    std::vector<std::string> words{argv + 1, argv + argc};
    replace_other_spelling(words);
    std::ranges::transform(words, words.begin(), mark_id);
    std::ranges::reverse(words);  // CLI11 reads from the end
    try {
        app_->parse(std::move(words));
    } catch (const CLI::ParseError& error) {
        if (error.get_exit_code() != 0)
            throw UsageError{unmark_arguments(describe_mistake(*app_, error))};
        if (dynamic_cast<const CLI::CallForHelp*>(&error) != nullptr &&
            app_->get_subcommands().empty())
            out << write_short_help();
        else
            app_->exit(error, out, out);  // writes the help or the version
        return nullptr;
    }
    const auto& typed = typed_command(*app_);
    check_parent_options(typed);
    return std::ranges::find(commands_, &typed, &Command::app)->get();
}

std::vector<std::string> split_list(std::string_view list) {
    std::vector<std::string> items;
    while (!list.empty()) {
        const auto comma = std::min(list.find(','), list.size());
        items.emplace_back(list.substr(0, comma));
        list.remove_prefix(std::min(comma + 1, list.size()));
    }
    return items;
}

}  // namespace cli
