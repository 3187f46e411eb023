// SPDX-License-Identifier: Apache-2.0
#include "cli/setting_texts.hpp"

#include <algorithm>
#include <cctype>

#include "cli/text_layout.hpp"

namespace cli {

namespace {

constexpr std::size_t kCommentWidth = 78;

constexpr const char* kExampleIntroduction = R"(# Configuration of a jotchain node.
#
# A node reads jotchain.toml in its data directory. Without that file, the
# systemd service reads /etc/jotchain/jotchain.toml. An environment variable,
# such as JOTCHAIN_API_PORT, has precedence over the file. A flag, such as
# --api-port, has precedence over both.
#
# A line such as "#mine = false" shows the default. Remove the # to change it.
# Then run `jotchain config check --config FILE`, and restart the node.
# CONFIGURATION.md in /usr/share/doc/jotchain explains the details.)";

/// Replaces the flags of settings in a help text by their keys.  Marks flags and keys as code.
std::string write_with_keys(const Command& command, std::string text) {
    for (auto at = text.find("--"); at != std::string::npos; at = text.find("--", at)) {
        auto word = text.substr(at, text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-", at) - at);
        const auto length = word.size();
        for (const auto& option : command.option_infos())
            if (option.is_setting() && option.name == word) word = option.key();
        text.replace(at, length, '`' + word + '`');
        at += word.size() + 2;
    }
    return text;
}

/// Returns the help of a setting as a sentence.  Leaves out a default that is only the value.
std::string describe_setting(const OptionInfo& option) {
    auto text = option.help;
    if (!option.preset.empty())
        text = replace_texts(text, " (default: " + option.preset.front() + ')', "");
    text.front() = static_cast<char>(std::toupper(text.front()));
    return text.ends_with('.') ? text : text + '.';
}

/// A flag shows its unit as the name of its value, which a key in the file lacks.
std::string unit_of_setting(const OptionInfo& option) {
    if (option.value_name == "MIB") return " MiB";
    return option.value_name == "SECONDS" ? " seconds" : "";
}

std::string describe_setting_values(const OptionInfo& option) {
    switch (option.kind) {
        case OptionInfo::Kind::number:
            return std::to_string(option.range.min) + " to " + std::to_string(option.range.max) +
                   unit_of_setting(option);
        case OptionInfo::Kind::text: return option.value_name;
        case OptionInfo::Kind::list: return "a list of " + option.value_name;
        case OptionInfo::Kind::flag:
        case OptionInfo::Kind::choice: break;
    }
    std::vector<std::string> words;
    for (const auto& choice : option.choices)
        words.push_back(base::write_json(setting_as_json(option, {choice})));
    return join_texts(words, ", ");
}

std::string write_toml_comment(const std::string& text) {
    return "\n# " + replace_texts(wrap_text(text, kCommentWidth), "\n", "\n# ");
}

}  // namespace

base::Json setting_as_json(const OptionInfo& option, const OptionValues& values) {
    switch (option.kind) {
        case OptionInfo::Kind::list: return base::Json::Array(values.begin(), values.end());
        case OptionInfo::Kind::number:
            if (values.front().empty()) return {};  // a number without a default
            return static_cast<std::int64_t>(std::stoll(values.front()));
        case OptionInfo::Kind::flag:
            if (values.front() != "auto") return values.front() == "true";
            break;
        case OptionInfo::Kind::text:
        case OptionInfo::Kind::choice: break;
    }
    return values.front();
}

std::string write_setting_line(const OptionInfo& option, const OptionValues& values) {
    // TOML writes these kinds of values as JSON does.
    return option.key() + " = " + base::write_json(setting_as_json(option, values));
}

std::string write_example_config(const Command& command,
                                 const std::map<std::string, OptionValues>& active) {
    std::string text = kExampleIntroduction;
    std::string topic;
    for (const auto& option : command.option_infos()) {
        if (!option.is_setting()) continue;
        if (option.topic != topic) text += "\n\n\n### " + (topic = option.topic);
        text += '\n' + write_toml_comment(write_with_keys(command, describe_setting(option)));
        if (option.kind != OptionInfo::Kind::text)
            text += write_toml_comment("Values: " + describe_setting_values(option));
        for (const auto& [condition, result] : option.consequences)
            text += write_toml_comment(condition + ": " + write_with_keys(command, result));
        const auto value = active.find(option.name);
        text += value == active.end() ? "\n#" + write_setting_line(option, option.preset)
                                      : '\n' + write_setting_line(option, value->second);
    }
    return text;
}

std::string write_settings_reference(const Command& command) {
    std::vector<std::string> paragraphs;
    std::string topic;
    for (const auto& option : command.option_infos()) {
        if (!option.is_setting()) continue;
        if (option.topic != topic) paragraphs.push_back("## " + (topic = option.topic));
        paragraphs.push_back("### `" + option.key() + '`');
        paragraphs.push_back(write_with_keys(command, describe_setting(option)));
        auto list = "- Default: `" + write_setting_line(option, option.preset) +
                    "`\n- Values: " + describe_setting_values(option) + "\n- Flag: `" +
                    option.name + (option.has_negation() ? "`, `" + option.negation() : "") +
                    "`. Variable: `" + option.variable() + "`.";
        for (const auto& [condition, result] : option.consequences)
            list += "\n- " + condition + ": " + write_with_keys(command, result);
        paragraphs.push_back(std::move(list));
    }
    return join_texts(paragraphs, "\n\n");
}

}  // namespace cli
