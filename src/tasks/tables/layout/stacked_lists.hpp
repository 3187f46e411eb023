// SPDX-License-Identifier: Apache-2.0
// Reads several lists with the same headings as one sheet.  They are beside or below each other,
// and each can have a title above its headings.
//
// The name of that sheet says where the first headings are, so an import needs no further option.
// It is `Crews/=2` for the lists of the sheet Crews whose first headings are in row 2.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "sheets/sheet.hpp"

namespace tables {

inline constexpr std::string_view kStackMark = "/=";

/// Returns 1 unless the headings of this row repeat.  A header that is only repeated for each
/// printed page begins no list.
std::size_t count_repeated_lists(const sheets::Rows& rows, int header_row);

struct StackedName {
    std::string sheet;
    int header_row = 0;

    /// Returns nothing for the name of any other sheet.  Throws ImportError.
    static std::optional<StackedName> parse(const std::string& name);
    [[nodiscard]] std::string write() const;
};

/// Row 1 gets the headings, and the records follow without a gap.  If the lists have titles, these
/// become the last column.  Throws ImportError if the headings do not repeat.
void stack_lists(sheets::Sheet& sheet, int header_row);

}  // namespace tables
