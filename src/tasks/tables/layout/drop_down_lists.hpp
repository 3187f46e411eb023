// SPDX-License-Identifier: Apache-2.0
// The list of a drop-down can become a table.  An import reads it as the sheet `Licences/#3`, for
// the third column of `Licences`.  Spreadsheet programs allow no slash in the name of a sheet.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/drop_downs.hpp"
#include "sheets/sheet.hpp"

namespace tables {

inline constexpr std::size_t kListedValuesMax = 1'000;
inline constexpr const char* kListHeader = "Name";

/// Returns the different values that the drop-downs of a column offer below the header, in their
/// order.  Returns none if they are too many, or if a formula computes a list.
std::vector<std::string> list_offered_values(sheets::DropDownReader& reader,
                                             const sheets::Sheet& sheet, std::size_t column,
                                             int header_row);

std::string name_list_sheet(const std::string& sheet, std::size_t column);

/// Returns nothing unless the name is that of a list.  The values follow `kListHeader`, which has
/// the row of the header of their column.  With 0, that row is guessed.
std::optional<sheets::Sheet> read_list_sheet(std::string_view bytes, const std::string& name,
                                             int header_row);

}  // namespace tables
