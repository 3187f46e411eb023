// SPDX-License-Identifier: Apache-2.0
// Reads numbers as people write them: 1.200,00 or 1,200 or 120.0.
#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/rows.hpp"
#include "tables/doubts.hpp"
#include "tables/remark.hpp"
#include "text/written_numbers.hpp"

namespace tables {

using text::DecimalMark;

inline constexpr std::array<std::string_view, 2> kDecimalMarkNames{"point", "comma"};

/// True for 007, and false for 0.7.
bool has_leading_zero(std::string_view cell);

/// A column with this in its label counts in percent: it keeps 12.5% as 12.5, and not as 0.125.
inline constexpr const char* kPercentLabel = "(%)";
/// True for the text `12.5%`, and for 0.125 if it is shown so.
bool is_percentage(const sheets::Cell& cell);

/// The numbers of one column.  `add` must see all its texts before the other functions are called.
/// A number such as 1.200 is read with the decimal mark that the other numbers show.
class NumberColumn {
  public:
    /// A text with a currency is a number only if that is `currency`, or else the first one.
    explicit NumberColumn(std::optional<DecimalMark> chosen, bool counts_percent = false,
                          std::string_view currency = {})
        : chosen_{chosen}, counts_percent_{counts_percent}, currency_{currency} {}

    /// `clean` is the text of the cell without the spaces at its ends.
    void add(const sheets::Cell& cell, std::string_view clean);
    /// Returns the marks between which the user must choose, with examples, or none.
    [[nodiscard]] std::vector<Question::Choice> list_choices() const;
    /// Returns the number as JSON has it, such as -1200 or 1.2, or nothing if the text is none.
    [[nodiscard]] std::optional<std::string> read(std::string_view cell) const;
    /// Also reads the numbers of a workbook, percentages, and amounts with a currency.
    [[nodiscard]] std::optional<std::string> read_cell(const sheets::Cell& cell,
                                                       std::string_view clean) const;
    [[nodiscard]] std::optional<Doubt> find_doubt(const sheets::Cell& cell,
                                                  std::string_view written) const;
    /// Returns the currency that its texts may have.
    [[nodiscard]] const std::string& currency() const { return currency_; }

  private:
    /// Returns the text without the currency of the column.
    [[nodiscard]] std::string remove_own_currency(std::string_view clean) const;
    void add_text(std::string_view cell);
    [[nodiscard]] std::optional<DecimalMark> find_mark() const;
    [[nodiscard]] bool may_be_list(std::string_view cell) const;

    std::optional<DecimalMark> chosen_;
    bool counts_percent_;
    std::string currency_;
    bool has_percentage_ = false;
    std::array<bool, 2> is_needed_{};  // by mark: a number can be read only with it
    std::vector<std::string> ambiguous_;
    std::string unit_;  // the first that a format shows
    /// For each number of a workbook that is not whole: the most decimals that a cell shows of it.
    std::map<std::string, std::size_t, std::less<>> shown_decimals_;
    std::array<std::size_t, 2> padded_decimals_{};  // by mark: the most of a text such as 1.10
    bool has_three_digits_ = false;                 // a text such as 105
    bool has_thousands_ = false;                    // one such as 1,200, which is hardly a list
    std::size_t texts_ = 0;
    std::size_t whole_texts_ = 0;
    std::string greatest_whole_;  // its digits
};

/// Returns a text for the cell that keeps its whole value, also if its format hides a part.
std::string write_exact_text(const sheets::Cell& cell);
/// These two take a number as NumberColumn returns it.  Half is rounded away from zero.
std::size_t count_decimals(std::string_view number);
std::string round_number(std::string number, std::size_t decimals);
/// Counts the zeros at the end too: `12.50 €` has two decimals.  `number` is the value of the cell.
std::size_t count_shown_decimals(std::string_view shown, std::string_view number);

}  // namespace tables
