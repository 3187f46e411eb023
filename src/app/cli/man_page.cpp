// SPDX-License-Identifier: Apache-2.0
#include "cli/man_page.hpp"

#include <algorithm>

#include "cli/built_in_files.hpp"
#include "cli/text_layout.hpp"

namespace cli {

namespace {

/// Escapes a text so that the characters of a command can be copied from the page.
std::string escape_roff(const std::string& text) {
    std::string escaped;
    for (const char letter : replace_texts(text, "…", "...")) {
        switch (letter) {
            case '\\': escaped += "\\e"; break;
            case '-': escaped += "\\-"; break;
            case '\'': escaped += "\\(aq"; break;
            case '"': escaped += "\\(dq"; break;
            case '`': escaped += "\\(ga"; break;
            case '~': escaped += "\\(ti"; break;
            default: escaped += letter;
        }
    }
    return escaped;
}

std::string roff_bold(const std::string& text) { return "\\fB" + escape_roff(text) + "\\fR"; }

std::string roff_italic(const std::string& text) { return "\\fI" + escape_roff(text) + "\\fR"; }

/// Returns a line of prose.  Text between backquotes becomes bold.
std::string write_roff_prose(const std::string& text) {
    std::string line = "\\&";  // a line that begins with a dot would be a request
    bool is_quoted = false;
    for (std::size_t at = 0; at <= text.size(); is_quoted = !is_quoted) {
        const auto part = text.substr(at, text.find('`', at) - at);
        line += is_quoted ? roff_bold(part) : escape_roff(part);
        at += part.size() + 1;
    }
    return line + '\n';
}

std::string write_roff_option(const OptionInfo& option) {
    auto names = option.is_argument() ? roff_italic(option.name) : roff_bold(option.name);
    if (!option.short_name.empty()) names = roff_bold(option.short_name) + ", " + names;
    if (option.has_negation()) names += ", " + roff_bold(option.negation());
    if (!option.value_name.empty()) names += ' ' + roff_italic(option.value_name);
    return ".TP\n" + names + '\n' + write_roff_prose(option.help);
}

std::string write_roff_synopsis(const CommandDescription& description) {
    auto text = roff_bold("jotchain " + description.info.name);
    for (const auto& option : description.command->option_infos()) {
        if (option.is_argument()) {
            const auto word =
                roff_italic(option.name) + (option.kind == OptionInfo::Kind::list ? "..." : "");
            text += option.required ? ' ' + word : " [" + word + ']';
        } else if (option.required) {
            text += ' ' + roff_bold(option.name) + ' ' + roff_italic(option.value_name);
        }
    }
    return text + '\n';
}

/// Describes a command.  An option that `node` has too, such as --home, appears only by its name.
std::string write_roff_command(const CommandDescription& description, const Command& node) {
    const auto& info = description.info;
    auto text = ".TP 4\n" + write_roff_synopsis(description) +
                write_roff_prose(info.summary + (info.details.empty() ? "" : ' ' + info.details)) +
                ".RS 4\n";
    std::vector<std::string> shared;
    bool has_settings = false;
    for (const auto& option : description.command->option_infos()) {
        if (option.hidden) continue;
        const auto& known = node.option_infos();
        const auto same = std::ranges::find(known, option.name, &OptionInfo::name);
        if (same == known.end() || same->help != option.help)
            text += write_roff_option(option);
        else if (option.is_setting())
            has_settings = true;
        else if (description.command == &node)
            text += write_roff_option(option);
        else
            shared.push_back(roff_bold(option.name));
    }
    if (!shared.empty())
        text +=
            ".PP\nOptions as for " + roff_bold("node") + ": " + join_texts(shared, ", ") + ".\n";
    if (has_settings) text += ".PP\nThe command also takes the options in SETTINGS.\n";
    return text + ".PP\nExample: " + roff_bold(info.example) + "\n.RE\n";
}

std::string write_roff_commands(const CommandLine& line) {
    std::string text;
    std::string section;
    for (const auto& description : line.descriptions()) {
        if (description.command == nullptr) continue;
        if (description.section != section)
            text += ".SS " + escape_roff(section = description.section) + '\n';
        text += write_roff_command(description, line.get("node"));
    }
    return text;
}

std::string write_roff_settings(const Command& node) {
    std::string text;
    std::string topic;
    for (const auto& option : node.option_infos()) {
        if (!option.is_setting()) continue;
        if (option.topic != topic) text += ".SS " + escape_roff(topic = option.topic) + '\n';
        text += write_roff_option(option) + ".br\nKey: " + roff_bold(option.key()) +
                ". Variable: " + roff_bold(option.variable()) + ".\n";
        for (const auto& [condition, result] : option.consequences)
            text += ".br\n" + write_roff_prose(condition + ": " + result);
    }
    return text;
}

}  // namespace

std::string write_man_page(const CommandLine& line) {
    auto page =
        replace_texts(std::string{built_in_files().at("jotchain.1.in")}, "@VERSION@", JOT_VERSION);
    page = replace_texts(page, "@COMMANDS@\n", write_roff_commands(line));
    page = replace_texts(page, "@SETTINGS@\n", write_roff_settings(line.get("node")));
    page.pop_back();  // the last line break
    return page;
}

}  // namespace cli
