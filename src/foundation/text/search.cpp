// SPDX-License-Identifier: Apache-2.0
#include "text/search.hpp"

#include <algorithm>
#include <cstddef>

namespace text {

namespace {

constexpr std::size_t kSearchWordsMax = 8;
/// The fragments of a word take this many times its space.  A longer word is searched as several
/// fragments that overlap by half, which are almost never in one record by chance.
constexpr std::size_t kFragmentCharacters = 6;
constexpr std::size_t kSearchedFragmentsMax = 8;
constexpr std::string_view kFragmentMark = "§";

void for_each_word(std::string_view words, const auto& visit) {
    while (!words.empty()) {
        const auto word = words.substr(0, words.find(' '));
        if (!word.empty()) visit(word);
        words.remove_prefix(std::min(word.size() + 1, words.size()));
    }
}

enum class Joined { nothing, apostrophes, all };

/// Returns words with spaces between them.
std::string spell_compound(std::string_view compound, Joined joined, std::string_view umlaut) {
    std::string words;
    for (const char c : compound) {
        if (c == kFoldedUmlaut)
            words += umlaut;
        else if (c == kFoldedApostrophe)
            words += joined == Joined::nothing ? " " : "";
        else if (c == kFoldedHyphen)
            words += joined == Joined::all ? "" : " ";
        else
            words += c;
    }
    return words;
}

/// Returns the different spellings of folded words that only apostrophes and hyphens separate.
SearchTerm list_spellings(std::string_view compound, std::string_view umlaut) {
    SearchTerm spellings;
    for (const auto joined : {Joined::nothing, Joined::apostrophes, Joined::all}) {
        std::vector<std::string> words;
        for_each_word(spell_compound(compound, joined, umlaut),
                      [&](std::string_view word) { words.emplace_back(word); });
        if (spellings.empty() || spellings.back() != words) spellings.push_back(std::move(words));
    }
    return spellings;
}

void append_spellings(std::string_view compound, std::string& words) {
    std::vector<std::string> all;
    for (const std::string_view umlaut : {"", "e"})
        if (umlaut.empty() || compound.contains(kFoldedUmlaut))
            for (const auto& spelling : list_spellings(compound, umlaut))
                all.insert(all.end(), spelling.begin(), spelling.end());
    std::ranges::sort(all);
    all.erase(std::ranges::unique(all).begin(), all.end());
    for (const auto& word : all) (words += ' ') += word;
}

/// Returns the fragment that begins at each character.
std::vector<std::string> cut_into_fragments(std::string_view word) {
    std::vector<std::size_t> starts;
    for (std::size_t at = 0; at < word.size(); ++at)
        if ((static_cast<unsigned char>(word[at]) & 0xc0U) != 0x80) starts.push_back(at);
    std::vector<std::string> fragments(starts.size(), std::string{kFragmentMark});
    starts.insert(starts.end(), kFragmentCharacters, word.size());
    for (std::size_t i = 0; i < fragments.size(); ++i)
        fragments[i] += word.substr(starts[i], starts[i + kFragmentCharacters] - starts[i]);
    return fragments;
}

}  // namespace

void append_search_words(std::string_view utf8, std::string& words) {
    for_each_word(fold_for_search(utf8), [&](std::string_view compound) {
        const auto has_variants = [](char c) {
            return c == kFoldedApostrophe || c == kFoldedHyphen || c == kFoldedUmlaut;
        };
        if (std::ranges::any_of(compound, has_variants))
            append_spellings(compound, words);
        else
            (words += ' ') += compound;
    });
}

std::vector<SearchTerm> parse_search(std::string_view utf8) {
    auto folded = fold_for_search(utf8);
    std::size_t words = 0;
    const auto ends_last_word = [&words](char c) {
        return (c == ' ' || c == kFoldedApostrophe || c == kFoldedHyphen) &&
               ++words == kSearchWordsMax;
    };
    folded.erase(std::ranges::find_if(folded, ends_last_word), folded.end());
    std::vector<SearchTerm> terms;
    for_each_word(
        folded, [&](std::string_view compound) { terms.push_back(list_spellings(compound, "")); });
    return terms;
}

std::string list_fragments(std::string_view words) {
    std::string fragments;
    for_each_word(words, [&](std::string_view word) {
        if (!is_unspaced(word)) return;
        for (const auto& fragment : cut_into_fragments(word)) (fragments += ' ') += fragment;
    });
    return fragments;
}

std::vector<std::string> cover_with_fragments(std::string_view word) {
    const auto all = cut_into_fragments(word);
    const auto last = all.size() - std::min(all.size(), kFragmentCharacters);
    std::vector<std::string> cover{all.at(last)};
    for (std::size_t i = 0; i < last && cover.size() < kSearchedFragmentsMax;
         i += kFragmentCharacters / 2)
        cover.push_back(all[i]);
    return cover;
}

}  // namespace text
