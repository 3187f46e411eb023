// SPDX-License-Identifier: Apache-2.0
// Recognises what spreadsheet programs and typing mistakes do to cells.
#pragma once
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "registers/types/kind.hpp"
#include "sheets/rows.hpp"

namespace tables {

/// A spreadsheet program keeps this many digits of a number.
inline constexpr std::size_t kSpreadsheetDigits = 15;

bool has_line_break(std::string_view cell);
/// Finds control characters other than line breaks, and in an id also spaces without a width.
bool has_hidden_character(std::string_view cell, bool is_id);
/// Returns true for `#N/A` and the like.
bool is_spreadsheet_error(std::string_view cell);
/// Returns true for `NULL` and the like, which programs write for a missing value.
bool is_placeholder(std::string_view cell);
/// People type a dash where they have no value.
bool is_dash(std::string_view cell);
bool has_only_digits(std::string_view cell);
/// Whether it has a digit of any script.
bool has_numeral(std::string_view cell);
/// Whether the cell is a text such as `tbd` or `-`, which cannot mean a number or a date.
bool is_word(const sheets::Cell& cell);
/// True for numbers, dates and times.
bool needs_digits(registers::Kind kind);
/// Returns true for `2.02412E+11`, but not for `1E5`, which no spreadsheet program writes.
bool has_exponent(std::string_view cell);
/// Also returns true for `-1.5E-7` and `2e5`.
bool has_any_exponent(std::string_view cell);
/// Returns true for `20241001.0` and `20,241,001`.
bool is_formatted_number(std::string_view cell);

/// The ids of a column that have only digits.  `add` must see all ids before the other calls.
class NumericIds {
  public:
    void add(std::string_view id);
    /// Returns true if the id is shorter than the others, which seem to have a fixed length.
    [[nodiscard]] bool may_have_lost_zeros(std::string_view id) const;
    /// Returns true if all long ids have zeros after the 15 digits that spreadsheet programs keep.
    [[nodiscard]] bool may_be_rounded(std::string_view id) const;

  private:
    std::map<std::size_t, std::size_t> counts_;  // by length
    std::size_t count_ = 0;
    std::set<std::size_t> padded_sizes_;  // of the ids that begin with a zero
    std::set<std::size_t> round_sizes_;   // with 100
    std::set<std::size_t> full_sizes_;    // with 99
    bool has_exact_long_id_ = false;
};

/// Finds typing mistakes in a column with few different values.
class Misspellings {
  public:
    void add(const std::string& value);
    /// Maps each value that occurs once to a similar, frequent one.
    [[nodiscard]] std::map<std::string, std::string> find() const;

  private:
    static constexpr std::size_t kValuesMax = 200;
    static constexpr int kFrequentMin = 10;

    std::map<std::string, int> counts_;
};

}  // namespace tables
