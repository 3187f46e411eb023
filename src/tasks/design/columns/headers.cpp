// SPDX-License-Identifier: Apache-2.0
#include "design/columns/headers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <string_view>
#include <vector>

#include "design/names.hpp"
#include "lang/registers/parse_register.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

std::vector<std::string> split_header(const std::string& header) {
    auto label = make_label(header);
    label.resize(std::min(label.size(), label.find(" (")));
    if (label.ends_with('#')) label += " no";
    for (const std::string_view ending : {"ID", "Id", "No", "nr", "nr.", "nummer"}) {
        if (label.size() <= ending.size() || !label.ends_with(ending)) continue;
        const auto at = label.size() - ending.size();
        if (label[at - 1] >= 'a' && label[at - 1] <= 'z') label.insert(at, " ");
    }
    const auto name = text::to_latin_name(label);
    std::vector<std::string> words;
    for (const auto word : std::views::split(name, '_'))
        if (!word.empty()) words.emplace_back(word.begin(), word.end());
    return words;
}

bool is_id_word(const std::string& word) {
    constexpr std::array kWords{"id",   "no",  "nr",   "number", "nummer", "numero",   "nomer",
                                "code", "key", "isbn", "sku",    "ref",    "reference"};
    return std::ranges::contains(kWords, word);
}

/// Whether two words differ at most by the ending of an English or German plural.
bool is_same_noun(const std::string& word, const std::string& plural) {
    const auto stem = lang::guess_singular(word);  // `Mitgliedsnummer` has an s too
    if (stem == lang::guess_singular(plural) || (stem == "person" && plural == "people"))
        return true;
    return stem.size() > 3 && plural.starts_with(stem) && plural.size() <= stem.size() + 2;
}

}  // namespace

std::string find_header_subject(const std::string& header) {
    auto words = split_header(header);
    std::erase_if(words, is_id_word);
    return fmt::format("{}", fmt::join(words, "_"));
}

bool has_id_word(const std::string& header) {
    const auto words = split_header(header);
    // `No. of rooms` and `Key deposit` are amounts.
    return !words.empty() && (is_id_word(words.back()) || words.front() == "id");
}

bool names_table(const std::string& header, const std::string& table) {
    constexpr std::array kFillers{"list", "liste", "register", "log", "table", "data", "name"};
    const auto is_filler = [&](const std::string& word) {
        return word[0] <= '9' || std::ranges::contains(kFillers, word);
    };
    auto words = split_header(header);
    while (words.size() > 1 && (is_id_word(words.back()) || is_filler(words.back())))
        words.pop_back();
    auto nouns = split_header(table);
    while (nouns.size() > 1 && is_filler(nouns.back())) nouns.pop_back();
    // Only the last noun counts, because the rows of `Licence fees` are no licences.
    return !words.empty() && !nouns.empty() && is_same_noun(words.back(), nouns.back());
}

}  // namespace design
