// SPDX-License-Identifier: Apache-2.0
// Turns the numbers and dates that workbooks store into the forms of `Cell::value`.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "sheets/rows.hpp"

namespace sheets {

/// A cell that owns its texts.
struct OwnedCell {
    std::string shown;
    std::string value{};
    CellType type = CellType::text;
    CellOrigin origin = CellOrigin::entered;

    [[nodiscard]] Cell view() const { return {shown, value, type, origin}; }
};

/// A number with the 15 digits that spreadsheet programs keep, so 0.1 + 0.2 is 0.3.
class Decimal {
  public:
    /// Returns nothing unless the text is a finite number, such as -1.5E+3.
    static std::optional<Decimal> parse(std::string_view text);

    [[nodiscard]] double to_double() const { return value_; }
    /// Returns the power of ten of the first digit, or 0 for zero.
    [[nodiscard]] int exponent() const { return digits_.empty() ? 0 : point_ - 1; }
    /// Returns true if a spreadsheet program may have dropped digits before the point.
    [[nodiscard]] bool is_too_long() const { return point_ > 15; }

    /// Returns 0.1 for 0.0999999999999943, which is 100.1 - 100 in binary arithmetic.  Returns
    /// nothing for a number without such an error.
    [[nodiscard]] std::optional<Decimal> remove_binary_error() const;

    struct Digits {
        std::string whole;  // empty for zero
        std::string fraction;
    };
    /// Multiplies by 10 to the power of `shift`, drops the sign, and rounds half up.
    [[nodiscard]] Digits round(int shift, int decimals) const;
    /// Returns the form of `Cell::value`.
    [[nodiscard]] std::string to_plain() const;
    /// Returns the number as a cell without a format shows it in a wide column.
    [[nodiscard]] std::string to_general() const;

  private:
    double value_ = 0;
    std::string digits_;  // without zeros at the ends
    int point_ = 0;       // the number of digits before the point
};

/// Takes the general form if `shown` is empty or cannot be trusted.
OwnedCell make_number_cell(const Decimal& number, std::string shown);

/// `days` counts from the end of 1899 as Excel does, or from 1904.  A date outside the calendar
/// gives the error that spreadsheet programs show.
OwnedCell make_date_cell(double days, bool counts_from_1904);
OwnedCell make_time_cell(double days);

/// Reads a date, a time or a duration of ISO 8601.  Any other text gives a text cell.
OwnedCell make_iso_cell(std::string_view text);

}  // namespace sheets
