// SPDX-License-Identifier: Apache-2.0
#include "cli/option_info.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "cli/text_layout.hpp"
#include "client/errors.hpp"

namespace cli {

using namespace client;

namespace {

std::string check_number_value(const OptionInfo& option, const std::string& text,
                               const std::string& origin) {
    const auto [min, max] = option.range;
    std::int64_t number = 0;
    const char* end = text.data() + text.size();
    const auto read = std::from_chars(text.data(), end, number);
    if (read.ec != std::errc{} || read.ptr != end || number < min || number > max)
        throw UsageError{origin + ": " + text + " is not a whole number from " +
                         std::to_string(min) + " to " + std::to_string(max) + '.'};
    return std::to_string(number);
}

std::string check_choice_value(const OptionInfo& option, const std::string& text,
                               const std::string& origin) {
    const auto has = [](const std::vector<std::string>& words, const std::string& word) {
        return std::ranges::find(words, word) != words.end();
    };
    if (has(option.choices, text)) return text;
    using Synonyms = std::vector<std::string>;
    for (const auto& synonyms :
         {Synonyms{"true", "on", "yes", "1"}, Synonyms{"false", "off", "no", "0"}})
        for (const auto& word : synonyms)
            if (has(synonyms, text) && has(option.choices, word)) return word;
    throw UsageError{origin + ": " + text + " is not one of " + join_texts(option.choices, ", ") +
                     '.'};
}

}  // namespace

std::string OptionInfo::key() const { return replace_texts(name.substr(2), "-", "_"); }

std::string OptionInfo::variable() const {
    auto text = "JOTCHAIN_" + key();
    for (char& letter : text) letter = static_cast<char>(std::toupper(letter));
    return text;
}

std::string check_value(const OptionInfo& option, const std::string& text,
                        const std::string& origin) {
    switch (option.kind) {
        case OptionInfo::Kind::number: return check_number_value(option, text, origin);
        case OptionInfo::Kind::flag:
        case OptionInfo::Kind::choice: return check_choice_value(option, text, origin);
        case OptionInfo::Kind::text:
        case OptionInfo::Kind::list: break;
    }
    return text;
}

}  // namespace cli
