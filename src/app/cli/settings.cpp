// SPDX-License-Identifier: Apache-2.0
#include "cli/settings.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "base/nearest.hpp"
#include "cli/config_file.hpp"
#include "cli/text_layout.hpp"
#include "client/errors.hpp"
#include "store/config_location.hpp"

namespace cli {

using namespace client;

namespace {

/// An empty variable counts as not set.
std::string read_variable(const std::string& name) {
    const char* value = std::getenv(name.c_str());
    return value == nullptr ? "" : value;
}

std::string choose_config_file(const SettingSources& sources, const std::string& home) {
    if (sources.only_command_line) return {};
    if (!sources.file.empty()) return sources.file;
    const auto named = read_variable("JOTCHAIN_CONFIG");
    return named.empty() ? store::find_config_file(home) : named;
}

std::string describe_unknown_key(const Command& command, const std::string& key) {
    std::vector<std::string> keys;
    for (const auto& option : command.option_infos()) {
        if (option.is_setting())
            keys.push_back(option.key());
        else if (!option.is_argument() && option.key() == key)
            return key + " is not a setting. Pass " + option.name + " on the command line.";
        if (option.has_negation() && key == "no_" + option.key())
            return "Unknown setting: " + key + ". Write " + option.key() + " = false.";
    }
    const auto meant = base::closest_match(key, keys);
    return "Unknown setting: " + key +
           (meant.empty() ? ". `jotchain config example` lists all settings."
                          : ". Did you mean " + meant + '?');
}

/// Returns what the value should be, or an empty string if its type is right.
std::string find_type_mistake(const OptionInfo& option, ConfigEntry::Type type) {
    using enum ConfigEntry::Type;
    switch (option.kind) {
        case OptionInfo::Kind::number:
            return type == integer ? "" : "a whole number without quotes";
        case OptionInfo::Kind::text: return type == string ? "" : "a quoted string";
        case OptionInfo::Kind::list:
            return type == strings ? ""
                                   : "a list of strings, such as [\"" + option.value_name + "\"]";
        case OptionInfo::Kind::flag:
        case OptionInfo::Kind::choice: break;
    }
    return type == boolean || type == string ? "" : "one of " + join_texts(option.choices, ", ");
}

void assign_setting(Setting& setting, OptionValues values, std::string source, std::string origin,
                    const std::string& error_prefix) {
    const auto& option = *setting.option;
    if (option.kind == OptionInfo::Kind::list) std::erase(values, std::string{});
    for (auto& value : values) value = check_value(option, value, error_prefix);
    setting = {&option, std::move(values), std::move(source), std::move(origin)};
}

void apply_config_entry(const Command& command, Configuration& configuration, ConfigEntry entry) {
    const auto origin = configuration.file + ':' + std::to_string(entry.line);
    if (entry.type == ConfigEntry::Type::section)
        throw UsageError{origin + ": " + entry.key +
                         " is a section, but this file has no sections. Write each setting at the "
                         "top level, for example api_port = 8001."};
    const auto setting = std::ranges::find(configuration.settings, entry.key,
                                           [](const Setting& one) { return one.option->key(); });
    if (setting == configuration.settings.end())
        throw UsageError{origin + ": " + describe_unknown_key(command, entry.key)};
    const auto& option = *setting->option;
    if (const auto wanted = find_type_mistake(option, entry.type); !wanted.empty())
        throw UsageError{origin + ": " + entry.key + " must be " + wanted + '.'};
    // The file means the same from every working directory.
    if (option.value_name == "FILE" || option.value_name == "DIR")
        for (auto& path : entry.values)
            if (!path.empty())
                path = (std::filesystem::path{configuration.file}.parent_path() / path).string();
    assign_setting(*setting, std::move(entry.values), "file", origin, origin + ": " + entry.key);
}

/// For a service named `jotchain`, Kubernetes sets JOTCHAIN_PORT=tcp://ADDRESS:PORT in each pod.
bool is_address_of_service(const OptionInfo& option, std::string_view text) {
    return option.variable().ends_with("_PORT") &&
           (text.starts_with("tcp://") || text.starts_with("udp://"));
}

void apply_variable(Setting& setting) {
    const auto name = setting.option->variable();
    const auto text = read_variable(name);
    if (text.empty() || is_address_of_service(*setting.option, text)) return;
    const bool is_list = setting.option->kind == OptionInfo::Kind::list;
    assign_setting(setting,
                   is_list ? split_list(replace_texts(text, " ", ",")) : OptionValues{text},
                   "environment", name, name);
}

void apply_flag(Setting& setting, OptionValues given) {
    const auto& option = *setting.option;
    if (option.kind != OptionInfo::Kind::list) given = {given.back()};
    const bool is_negated = option.has_negation() && given.back() == "false";
    assign_setting(setting, std::move(given), "flag", is_negated ? option.negation() : option.name,
                   option.name);
}

}  // namespace

void add_source_options(Command& command, SettingSources& sources) {
    const auto file = command.add_text(
        "--config FILE", sources.file,
        "configuration file (default: $JOTCHAIN_CONFIG, or jotchain.toml in the data directory, or "
        "/etc/jotchain/jotchain.toml if that directory is /var/lib/jotchain)");
    command
        .add_flag("--no-config", sources.only_command_line,
                  "take no settings from a configuration file or the environment")
        .excludes(file);
}

std::string Configuration::describe_origins(const std::vector<std::string>& names) const {
    std::string text;
    for (const auto& setting : settings)
        if (std::ranges::find(names, setting.option->name) != names.end() &&
            (setting.source == "file" || setting.source == "environment"))
            text += ' ' + setting.origin + " sets " + setting.option->key() + '.';
    return text;
}

Configuration apply_settings(const Command& command, const SettingSources& sources,
                             const std::string& home) {
    Configuration configuration{choose_config_file(sources, home), {}};
    for (const auto& option : command.option_infos())
        if (option.is_setting())
            configuration.settings.push_back({&option, option.preset, "default", "default"});

    std::vector<std::string> mistakes;
    const auto collect_mistake = [&mistakes](const auto& step) {
        try {
            step();
        } catch (const UsageError& error) {
            mistakes.emplace_back(error.what());
        }
    };
    if (!configuration.file.empty())
        for (const auto& entry : read_config_file(configuration.file))
            collect_mistake([&] { apply_config_entry(command, configuration, entry); });
    for (auto& setting : configuration.settings)
        collect_mistake([&] {
            if (auto given = command.given_values(*setting.option); !given.empty())
                apply_flag(setting, std::move(given));
            else if (!sources.only_command_line)
                apply_variable(setting);
        });
    if (!mistakes.empty()) throw UsageError{join_texts(mistakes, "\nerror: ")};

    for (const auto& setting : configuration.settings)
        if (setting.source != "default") setting.option->set(setting.values);
    return configuration;
}

}  // namespace cli
