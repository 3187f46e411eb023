// SPDX-License-Identifier: Apache-2.0
// Reads dates as people write them: 29.02.2004, 2/29/04 0:00, 29 févr. 2004, 2004年2月29日.
#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tables/remark.hpp"
#include "text/written_dates.hpp"

namespace tables {

using text::DateOrder;
using text::LocalDate;

inline constexpr std::array<std::string_view, 3> kDateOrderNames{"dmy", "mdy", "ymd"};

/// The dates of one column.  `add` must see all its texts before the other functions are called.
///
/// A date such as 03/04/2004 is read in the order that fits all dates with the same separator.
/// Dates with another separator may come from another source, so they prove nothing.
class DateColumn {
  public:
    struct Settings {
        int last_year = 0;  // the latest that two digits can mean
        std::optional<DateOrder> chosen = {};
        std::optional<DateOrder> hinted = {};  // by the header; it counts if all dates fit
    };
    explicit DateColumn(Settings settings) : settings_{settings} {}

    void add(std::string_view cell);
    /// Returns the orders between which the user must choose, with examples, or none.
    [[nodiscard]] std::vector<Question::Choice> list_choices() const;
    /// Returns nothing if the text is not written like a date.
    [[nodiscard]] std::optional<LocalDate> read(std::string_view cell) const;
    /// Returns true if a text has its day or month first.
    [[nodiscard]] bool has_local_order() const { return !styles_.empty(); }

  private:
    struct Style {
        std::array<bool, 3> fits_all{true, true, true};  // by order
        std::array<bool, 3> fits_any{};
        bool has_short_year = false;
        /// For each order, cells that it and the next order read as different dates.
        std::array<std::vector<std::string>, 3> ambiguous;
    };
    [[nodiscard]] std::vector<DateOrder> list_orders(const Style& style) const;

    Settings settings_;
    std::map<char, Style> styles_;                 // by separator
    std::uint64_t languages_ = ~std::uint64_t{0};  // that know all names of months
};

/// Returns true if the name of a member, in Latin letters, means a date of birth.
bool is_birth_name(std::string_view name);

/// Returns true for what spreadsheet programs make of 1.3 or 1-3: `01. Mär`, `3-Jan`, `01.03.2026`.
bool looks_like_date(std::string_view cell);

}  // namespace tables
