// SPDX-License-Identifier: Apache-2.0
// Reads the records of several sheets with the same columns as one sheet.
//
// The name of that sheet says which cells it has, so an import needs no further option.  It is
// `Altos!A1:C6/+Tenors!A3:C9/-4,9` for the table in A1:C6 of Altos, and that in A3:C9 of Tenors
// without rows 4 and 9.  `/@4` after a range says that row 4, and not the first one, has the names.
// No spreadsheet program allows a slash in the name of a sheet.
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/sheet.hpp"
#include "tables/import_choices.hpp"
#include "tables/remark.hpp"

namespace tables {

inline constexpr std::string_view kJoinMark = "/+";

/// Each part needs `sheet` and `range`, and can have `header_row` and `omitted_rows`.
std::string name_joined_sheet(std::span<const ImportChoices> parts);

struct JoinedSheet {
    sheets::Sheet sheet;
    std::vector<RowNote> notes;  // on the rows that its parts leave out
};

/// Row 1 has the names, and the records follow without a gap.  The first column has the name of
/// their sheet.  Returns nothing if the name is that of no joined sheet.  Throws ImportError if a
/// sheet is missing or has other columns.
std::optional<JoinedSheet> read_joined_sheet(std::string_view bytes, const std::string& name);

}  // namespace tables
