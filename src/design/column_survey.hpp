// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "design/member.hpp"
#include "sheets/rows.hpp"
#include "tables/local_dates.hpp"
#include "tables/local_numbers.hpp"

namespace design {

inline constexpr std::size_t kLineCharactersMax = 300;  // a longer value is a `text`

/// What the importer would make of the cells of one column, for each type.
struct ColumnSurvey {
    std::string header;
    std::vector<std::string> examples = {};
    std::size_t filled = 0;
    std::size_t errors = 0;  // such as #N/A, which no type takes; they do not count as filled
    std::array<std::size_t, kKindNames.size()> fitting = {};  // by kind; references are not counted
    std::size_t valid_keys = 0;
    std::size_t longest = 0;  // in characters
    std::size_t decimals = 0;
    bool has_only_digits = true;
    bool has_code = false;                  // such as 007 or +49, which a number would not keep
    bool has_truth_word = false;            // unlike 0 and 1
    std::vector<std::string> choices = {};  // all different values; empty if they are too many
    /// For each row, the hash of its value, or 0 if it has none.
    std::vector<std::size_t> hashes = {};
    /// The answers to what the cells leave open, if they are read as dates or as numbers.
    std::vector<tables::Question::Choice> date_orders = {};
    std::vector<tables::Question::Choice> decimal_marks = {};

    [[nodiscard]] std::size_t count(Kind kind) const {
        return fitting.at(static_cast<std::size_t>(kind));
    }
    [[nodiscard]] bool fits(Kind kind) const { return filled > 0 && count(kind) == filled; }
    [[nodiscard]] std::size_t count_blanks() const { return hashes.size() - filled - errors; }
};

struct Spellings {
    std::optional<tables::DateOrder> date_order;
    std::optional<tables::DecimalMark> decimal_mark;
};

ColumnSurvey survey_column(std::string header, std::span<const sheets::Cell> cells,
                           const Spellings& spellings);

}  // namespace design
