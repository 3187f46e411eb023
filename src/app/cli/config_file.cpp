// SPDX-License-Identifier: Apache-2.0
#include "cli/config_file.hpp"

#include <toml++/toml.h>

#include <algorithm>
#include <filesystem>

#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "text/saved_text.hpp"

namespace cli {

using namespace client;

namespace {

ConfigEntry make_config_entry(const toml::key& key, const toml::node& value) {
    using enum ConfigEntry::Type;
    ConfigEntry entry{std::string{key.str()}, key.source().begin.line, other, {}};
    if (const auto* flag = value.as_boolean()) {
        entry.type = boolean;
        entry.values.emplace_back(flag->get() ? "true" : "false");
    } else if (const auto* number = value.as_integer()) {
        entry.type = integer;
        entry.values.push_back(std::to_string(number->get()));
    } else if (const auto* text = value.as_string()) {
        entry.type = string;
        entry.values.push_back(text->get());
    } else if (value.is_table() || value.is_array_of_tables()) {
        entry.type = section;
    } else if (const auto* list = value.as_array();
               list != nullptr &&
               (list->empty() || list->is_homogeneous(toml::node_type::string))) {
        entry.type = strings;
        for (const auto& item : *list) entry.values.push_back(item.as_string()->get());
    }
    return entry;
}

std::string read_toml(const std::string& path) {
    // toml++ limits nested values, but recurses for each part of a key such as `a.b.c`.
    constexpr std::size_t kDotsMax = 256;
    std::string toml;
    try {
        toml = text::decode_source(read_bytes(path, text::kSettingsLimit), text::Syntax::toml);
    } catch (const TooLargeError& error) {
        throw UsageError{error.what()};
    }
    if (text::count_in_code(toml, text::Syntax::toml, '.') > kDotsMax)
        throw UsageError{path + " is nested too deeply: the limit is " + std::to_string(kDotsMax) +
                         " dots outside strings. Write each setting as key = value, and put text "
                         "in quotes."};
    return toml;
}

}  // namespace

std::vector<ConfigEntry> read_config_file(const std::string& path) {
    std::error_code error;
    if (!std::filesystem::exists(path, error) && error)
        throw UsageError{path + " cannot be read: " + error.message() + '.'};
    const auto text = read_toml(path);
    std::vector<ConfigEntry> entries;
    try {
        const toml::table table = toml::parse(std::string_view{text});
        for (const auto& [key, value] : table) entries.push_back(make_config_entry(key, value));
    } catch (const toml::parse_error& mistake) {
        const auto& at = mistake.source().begin;
        throw UsageError{path + ':' + std::to_string(at.line) + ':' + std::to_string(at.column) +
                         ": This is not valid TOML. " + std::string{mistake.description()} +
                         ". Write each setting once, as key = value, and put text in quotes."};
    }
    std::ranges::sort(entries, {}, &ConfigEntry::line);
    return entries;
}

}  // namespace cli
