// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/truth_values.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "tables/fields/local_numbers.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

struct TruthWords {
    std::string_view yes;
    std::string_view no;
};

constexpr auto kTruthWords = std::to_array<TruthWords>({{"1", "0"},
                                                        {"true", "false"},
                                                        {"yes", "no"},
                                                        {"y", "n"},
                                                        {"t", "f"},
                                                        {"ja", "nein"},
                                                        {"j", "n"},
                                                        {"wahr", "falsch"},
                                                        {"oui", "non"},
                                                        {"vrai", "faux"},
                                                        {"si", "no"},
                                                        {"sim", "nao"},
                                                        {"verdadero", "falso"},
                                                        {"vero", "falso"},
                                                        {"waar", "onwaar"},
                                                        {"ja", "nee"},
                                                        {"tak", "nie"},
                                                        {"prawda", "fałsz"},
                                                        {"да", "нет"},
                                                        {"так", "ні"},
                                                        {"истина", "ложь"},
                                                        {"是", "否"},
                                                        {"はい", "いいえ"}});

bool is_tick(std::string_view cell) { return cell == "✓" || cell == "✔"; }

std::string fold_truth_word(std::string_view cell) {
    if (auto number = NumberColumn{DecimalMark::point}.read(cell)) return std::move(*number);
    return cell.contains('?') ? "" : text::fold_name(cell);
}

}  // namespace

std::optional<bool> read_truth_value(std::string_view cell) {
    const auto word = fold_truth_word(cell);
    if (is_tick(cell) || std::ranges::contains(kTruthWords, word, &TruthWords::yes)) return true;
    if (std::ranges::contains(kTruthWords, word, &TruthWords::no)) return false;
    return std::nullopt;
}

bool TruthColumn::add(std::string_view cell) {
    const auto word = fold_truth_word(cell);
    const bool is_true = read_truth_value(cell) == true;
    for (std::size_t pair = 0; pair < kTruthWords.size() && !is_tick(cell); ++pair)
        if (word != kTruthWords.at(pair).yes && word != kTruthWords.at(pair).no)
            pairs_ &= ~(std::uint64_t{1} << pair);
    const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    if (word != "0" && word != "1") {
        if (word.size() == 1)
            (is_true ? has_true_letter_ : has_false_letter_) = true;
        else if (cell.size() > 2 || !std::ranges::all_of(cell, is_capital))
            has_long_word_ = true;
    }
    // Folding drops signs, so `no+` and `no-` would become one value.
    const bool has_sign = cell.find_first_of("+-*()/!") != std::string_view::npos;
    return !has_sign && (pairs_ & ((std::uint64_t{1} << kTruthWords.size()) - 1)) != 0;
}

}  // namespace tables
