// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "contract/formats.hpp"
#include "design/member.hpp"
#include "registers/types/kind.hpp"
#include "sheets/references.hpp"
#include "sheets/rows.hpp"
#include "sheets/sheet.hpp"
#include "tables/fields/local_dates.hpp"
#include "tables/fields/local_numbers.hpp"

namespace design {

inline constexpr std::size_t kLineCharactersMax = 300;  // a longer value is a `text`
inline constexpr std::size_t kTextCharactersMax = 10'000;
inline constexpr std::size_t kChoicesMax = 64;  // as in a schema
/// Money needs two decimals even if its cells have one.
inline constexpr std::size_t kProposedDecimalsMin = 2;

constexpr std::uint32_t to_misfit_bit(Kind kind) {
    static_assert(registers::kKindCount <= 32);
    return 1U << static_cast<unsigned>(kind);
}

struct ColumnPlace {
    std::size_t sheet = 0;
    std::size_t column = 0;

    auto operator<=>(const ColumnPlace&) const = default;
};

struct ColumnDropDown {
    std::vector<std::string> values;              // none if they cannot be read
    std::vector<sheets::Reference> sources = {};  // the cells that have them
    std::optional<std::size_t> table = {};        // the index of the survey that is made of them
    std::optional<ColumnPlace> names = {};        // their column, if they name the rows of a table
};

struct OddCells {
    std::size_t count = 0;
    std::size_t first = 0;  // the index of its row

    void add(std::size_t row) {
        if (count++ == 0) first = row;
    }
};

/// What the importer would make of the cells of one column, for each type.
struct ColumnSurvey {
    std::string header;
    std::vector<std::string> examples = {};
    std::size_t filled = 0;
    std::size_t errors = 0;  // formulas without a result, which no type takes; they are not filled
    std::array<std::size_t, registers::kKindCount> fitting = {};  // by kind
    std::size_t longest = 0;                                      // in characters
    std::size_t decimals = 0;                                     // that a cell has or shows
    std::size_t decimals_min = 1;  // with which a `decimal` keeps all numbers
    std::size_t decimals_max = contract::kDeclaredDecimalsMax;
    bool has_only_digits = true;
    bool has_code = false;                  // such as 007 or +49, which a number would not keep
    bool has_truth_word = false;            // unlike 0 and 1
    std::vector<std::string> choices = {};  // all different values; empty if they are too many
    /// For each row, the hash of its value, or 0 if it has none.
    std::vector<std::size_t> hashes = {};
    /// For each row, a bit for each kind that its cell does not fit.  A blank cell has none, and
    /// any valid key fits `ref`.
    std::vector<std::uint32_t> misfit_bits = {};
    /// The answers to what the cells leave open, if they are read as dates or as numbers.
    std::vector<tables::Question::Choice> date_orders = {};
    std::vector<tables::Question::Choice> decimal_marks = {};
    /// For a kind, the first doubt that it keeps a cell, and the index of that row.
    std::map<Kind, std::pair<tables::Doubt, std::size_t>> doubts = {};
    bool has_time_of_day = false;
    std::string unit = {};  // or the currency that its numbers or its header show
    std::optional<ColumnDropDown> drop_down = {};
    std::vector<sheets::CellFormula> formulas = {};  // each different one of the records
    bool has_total = false;                          // a formula below it adds it up
    bool counts_percent = false;                     // see tables::kPercentLabel

    std::size_t codes = 0;           // cells that could be ids, unlike names
    std::size_t lettered_codes = 0;  // such as T1 and INV-001, which are hardly anything else
    bool counts_up = false;          // each of several whole numbers is one more than the last
    std::size_t shortest = 0;        // in characters
    /// The pattern, if the cells are a dense series: see registers::NumberSeries.
    std::optional<std::string> series = {};
    bool has_zero = false;            // in the series, so that no contract can continue it
    bool looks_dated = false;         // the series, so that it is continued only on request
    bool has_sparse_numbers = false;  // they are long too, so they usually identify people
    OddCells error_values = {};       // such as #N/A; they count as blank
    OddCells stray_words = {};        // such as `tbd` among numbers or dates; they count as fitting
    OddCells meaningful_words = {};   // those of them that are no dashes
    OddCells long_numbers = {};       // such as 100/7, which fit a `decimal` if they are rounded

    [[nodiscard]] std::size_t count(Kind kind) const {
        return fitting.at(static_cast<std::size_t>(kind));
    }
    [[nodiscard]] bool fits(Kind kind) const { return filled > 0 && count(kind) == filled; }
    [[nodiscard]] std::size_t count_blanks() const { return hashes.size() - filled - errors; }
    [[nodiscard]] bool is_misfit(std::size_t row, Kind kind) const {
        return (misfit_bits[row] & to_misfit_bit(kind)) != 0;
    }
    [[nodiscard]] bool is_blank(std::size_t row) const {
        return hashes[row] == 0 && misfit_bits[row] == 0;
    }
};

struct Spellings {
    std::optional<tables::DateOrder> date_order;
    std::optional<tables::DecimalMark> decimal_mark;
};

ColumnSurvey survey_column(std::string header, std::span<const sheets::Cell> cells,
                           const Spellings& spellings);

/// Returns the sorted hashes that cells with these texts have.
std::vector<std::size_t> hash_texts(std::span<const std::string> texts);

}  // namespace design
