// SPDX-License-Identifier: Apache-2.0
// An .xlsx file stores only the number of a cell and a code such as `000000` or `dd.mm.yyyy`
// (ECMA-376, part 1, 18.8.31).  The code decides whether the number is a date, and what it shows.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/cell_values.hpp"

namespace sheets {

class NumberFormat {
  public:
    /// Uses the first 255 bytes of the code, which is Excel's limit in ASCII.
    explicit NumberFormat(std::string_view code = {});
    /// Returns the code of a format that files name only by its id.
    static std::string_view find_built_in(std::uint32_t id);

    /// Writes a point and commas whatever the user's locale is, and a fraction as a decimal.
    [[nodiscard]] OwnedCell make_cell(const Decimal& number, bool counts_from_1904) const;

  private:
    /// The part of a code for positive numbers, for negative ones, for zero or for a condition.
    struct Section {
        std::string pattern;  // in which bytes below 0x20 are the placeholders
        std::string comparison;
        double bound = 0;
        int shift = 0;  // the power of ten by which % and commas scale the number
        bool has_groups = false;
        bool has_date = false;
        bool has_time = false;
        bool has_month_or_minute = false;

        void read_bracket(std::string_view text);
        void read_symbol(std::string_view& code);
        [[nodiscard]] bool accepts(double number) const;
        [[nodiscard]] std::string write(const Decimal& number) const;
    };

    std::vector<Section> sections_;
};

}  // namespace sheets
