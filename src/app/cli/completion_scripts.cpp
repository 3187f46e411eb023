// SPDX-License-Identifier: Apache-2.0
#include "cli/completion_scripts.hpp"

#include <algorithm>
#include <vector>

#include "cli/text_layout.hpp"

namespace cli {

namespace {

/// What a shell offers as the value of an option, or as an argument.
enum class CompletedValue { none, free_text, file, directory, choice };

/// A subcommand or an option.
struct CompletedWord {
    std::string name;
    std::string help;
    CompletedValue value = CompletedValue::none;
    std::string choices = {};  // separated by spaces
    bool repeats = false;
};

struct CompletedCommand {
    std::string path;  // "jotchain wallet new"
    std::vector<CompletedWord> subcommands = {};
    std::vector<CompletedWord> options = {{"--help", "show the help"}};
    CompletedWord argument = {};
};

CompletedValue classify_value(const OptionInfo& option) {
    if (option.kind == OptionInfo::Kind::flag) return CompletedValue::none;
    if (option.kind == OptionInfo::Kind::choice) return CompletedValue::choice;
    if (option.value_name == "DIR") return CompletedValue::directory;
    // Many arguments can be a file among other things, such as the link of `join`.
    return option.is_argument() || option.value_name.contains("FILE") ? CompletedValue::file
                                                                      : CompletedValue::free_text;
}

/// Returns the first clause of a help text.
std::string shorten_help(std::string help) {
    for (const char* end : {" (default", ". ", "; "}) help = help.substr(0, help.find(end));
    return help.ends_with('.') ? help.substr(0, help.size() - 1) : help;
}

void add_completed_option(CompletedCommand& command, const OptionInfo& option) {
    CompletedWord word{option.name, shorten_help(option.help), classify_value(option),
                       join_texts(option.choices, " "), option.kind == OptionInfo::Kind::list};
    if (option.is_argument()) {
        if (command.argument.value != CompletedValue::file) command.argument = word;
        return;
    }
    command.options.push_back(word);
    if (option.has_negation())
        command.options.push_back({option.negation(), "switch off " + option.name});
    word.name = option.short_name;
    if (!word.name.empty()) command.options.push_back(word);
}

/// The first entry is the program itself.
std::vector<CompletedCommand> list_completed_commands(const CommandLine& line) {
    std::vector<CompletedCommand> commands{{"jotchain"}};
    commands.front().options.push_back({"--version", "show the version"});
    for (const auto& description : line.descriptions()) {
        CompletedCommand command{"jotchain " + description.info.name};
        const auto space = command.path.rfind(' ');
        std::ranges::find(commands, command.path.substr(0, space), &CompletedCommand::path)
            ->subcommands.push_back(
                {command.path.substr(space + 1), shorten_help(description.info.summary)});
        if (description.command != nullptr)
            for (const auto& option : description.command->option_infos())
                if (!option.hidden) add_completed_option(command, option);
        commands.push_back(std::move(command));
    }
    return commands;
}

/// Quotes a text for bash, zsh and fish.  Inside quotes, only fish gives `\` a meaning.
std::string quote_for_shell(const std::string& text) {
    return '\'' + replace_texts(text, "'", "'\\''") + '\'';
}

std::string quote_for_fish(const std::string& text) {
    return quote_for_shell(replace_texts(text, "\\", "\\\\"));
}

std::string join_command_paths(const std::vector<CompletedCommand>& commands,
                               std::string_view separator) {
    std::vector<std::string> paths;
    for (const auto& command : commands) paths.push_back(quote_for_shell(command.path));
    return join_texts(paths, separator);
}

std::string join_completed_names(const std::vector<CompletedWord>& words) {
    std::vector<std::string> names;
    for (const auto& word : words) names.push_back(word.name);
    return quote_for_shell(join_texts(names, " "));
}

constexpr const char* kBashScript = R"sh(# Completion of jotchain for bash.
_jotchain() {
    local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]}
    local command=jotchain depth=1 commands= options= argument= value=
    while ((depth < COMP_CWORD)); do
        case "$command ${COMP_WORDS[depth]}" in
            @PATHS@) command+=" ${COMP_WORDS[depth++]}" ;;
            *) break ;;
        esac
    done
    # bash splits --option=value into three words.
    if [[ $current == = ]]; then
        current=
    elif [[ $previous == = ]]; then
        previous=${COMP_WORDS[COMP_CWORD-2]}
    fi
    case $command in@COMMANDS@
    esac
    if [[ -z $value && $current == -* ]]; then
        value=$options
    elif [[ -z $value ]]; then
        ((depth == COMP_CWORD)) || commands=
        mapfile -t COMPREPLY < <(compgen -W "$commands" -- "$current")
        ((${#COMPREPLY[@]} == 0)) || return 0
        value=$argument
    fi
    COMPREPLY=()
    case $value in
        :text) ;;
        :file) compopt -o default ;;
        :directory) compopt -o dirnames ;;
        *) mapfile -t COMPREPLY < <(compgen -W "$value" -- "$current") ;;
    esac
}
complete -F _jotchain jotchain)sh";

std::string write_bash_value(const CompletedWord& word) {
    switch (word.value) {
        case CompletedValue::free_text: return ":text";
        case CompletedValue::file: return ":file";
        case CompletedValue::directory: return ":directory";
        case CompletedValue::choice: return quote_for_shell(word.choices);
        case CompletedValue::none: break;
    }
    return "";
}

constexpr const char* kZshScript = R"sh(#compdef jotchain
# Completion of jotchain for zsh.
_jotchain() {
    local command=jotchain
    local -a subcommands specs
    while ((CURRENT > 2)); do
        case "$command $words[2]" in
            @PATHS@) command+=" $words[2]"; shift words; ((CURRENT--)) ;;
            *) break ;;
        esac
    done
    case $command in@COMMANDS@
    esac
    if ((CURRENT == 2 && $#subcommands)) && [[ $PREFIX != -* ]]; then
        _describe -t commands command subcommands && return
    fi
    # Complete --option=value if it was typed, but do not suggest it: there, ~ is not expanded.
    [[ $words[CURRENT] == --*=* ]] && specs=("${(@)specs/\[/=[}")
    _arguments : $specs
}
if [[ $funcstack[1] == _jotchain ]]; then
    _jotchain "$@"
else
    compdef _jotchain jotchain
fi)sh";

std::string write_zsh_value(const CompletedWord& word) {
    switch (word.value) {
        case CompletedValue::free_text: return ":value: ";
        case CompletedValue::file: return ":file:_files";
        case CompletedValue::directory: return ":directory:_files -/";
        case CompletedValue::choice: return ":value:(" + word.choices + ')';
        case CompletedValue::none: break;
    }
    return "";
}

std::string write_zsh_option(const CompletedWord& option) {
    auto help = option.help;
    for (const std::string special : {"\\", "[", "]", ":"})
        help = replace_texts(help, special, '\\' + special);
    return (option.repeats ? "*" : "") + option.name + '[' + help + ']' + write_zsh_value(option);
}

constexpr const char* kFishScript = R"sh(# Completion of jotchain for fish.
function __jotchain_is
    set -l command jotchain
    for word in (commandline -opc)[2..-1]
        contains -- "$command $word" @PATHS@; or break
        set command "$command $word"
    end
    test "$command" = "$argv"
end
function __jotchain_follows
    set -l words (commandline -opc)
    set words[1] jotchain
    test "$words" = "$argv"
end
complete -c jotchain -f@COMMANDS@)sh";

std::string write_fish_value(const CompletedWord& word) {
    switch (word.value) {
        case CompletedValue::file: return " -F";
        case CompletedValue::directory: return " -f -a '(__fish_complete_directories)'";
        case CompletedValue::choice: return " -f -a " + quote_for_fish(word.choices);
        case CompletedValue::free_text: return " -f";
        case CompletedValue::none: break;
    }
    return "";
}

std::string fill_script(const char* script, const std::string& paths, const std::string& commands) {
    return replace_texts(replace_texts(script, "@PATHS@", paths), "@COMMANDS@", commands);
}

}  // namespace

std::string write_bash_completion(const CommandLine& line) {
    const auto commands = list_completed_commands(line);
    const std::string indent = "\n            ";
    std::string cases;
    for (const auto& command : commands) {
        cases += "\n        " + quote_for_shell(command.path) + ')' + indent +
                 "commands=" + join_completed_names(command.subcommands) +
                 " argument=" + write_bash_value(command.argument) + indent +
                 "options=" + join_completed_names(command.options) + indent + "case $previous in";
        for (const auto& option : command.options)
            if (option.value != CompletedValue::none)
                cases +=
                    indent + "    " + option.name + ") value=" + write_bash_value(option) + " ;;";
        cases += indent + "esac ;;";
    }
    return fill_script(kBashScript, join_command_paths(commands, " | \\" + indent), cases);
}

std::string write_zsh_completion(const CommandLine& line) {
    const auto commands = list_completed_commands(line);
    const std::string indent = "\n            ";
    std::string cases;
    for (const auto& command : commands) {
        cases += "\n        " + quote_for_shell(command.path) + ')' + indent + "subcommands=(";
        for (const auto& subcommand : command.subcommands)
            cases += indent + "    " + quote_for_shell(subcommand.name + ':' + subcommand.help);
        cases += ')' + indent + "specs=(";
        for (const auto& option : command.options)
            cases += indent + "    " + quote_for_shell(write_zsh_option(option));
        if (command.argument.value != CompletedValue::none)
            cases += indent + "    " + quote_for_shell('*' + write_zsh_value(command.argument));
        cases += ") ;;";
    }
    return fill_script(kZshScript, join_command_paths(commands, " | \\" + indent), cases);
}

std::string write_fish_completion(const CommandLine& line) {
    const auto commands = list_completed_commands(line);
    std::string rules;
    for (const auto& command : commands) {
        const auto rule = "\ncomplete -c jotchain -n '__jotchain_is " + command.path + '\'';
        for (const auto& subcommand : command.subcommands)
            rules += "\ncomplete -c jotchain -n '__jotchain_follows " + command.path + "' -a " +
                     subcommand.name + " -d " + quote_for_fish(subcommand.help);
        for (const auto& option : command.options)
            rules += rule +
                     (option.name.starts_with("--") ? " -l " + option.name.substr(2)
                                                    : " -s " + option.name.substr(1)) +
                     (option.value == CompletedValue::none ? "" : " -r") +
                     write_fish_value(option) + " -d " + quote_for_fish(option.help);
        if (command.argument.value != CompletedValue::none)
            rules += rule + write_fish_value(command.argument);
    }
    return fill_script(kFishScript, join_command_paths(commands, " \\\n            "), rules);
}

}  // namespace cli
