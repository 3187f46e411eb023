// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "archive/bytes.hpp"
#include "base/json.hpp"

namespace sheets {

/// A column whose texts are dates or numbers.
struct NumberColumn {
    std::string format;  // of Excel, such as 0.00; empty: an ordinary column.  It is not escaped.
    /// Returns the number of the cell, or nullopt if it must stay text.
    std::function<std::optional<std::string>(const std::string& text)> to_number;
};

/// Returns an .xlsx file with one sheet, and uses no temporary file.  `rows` has an array of cells
/// for each row, and the first one is the header.
///
/// A string is a cell in the format Text, so 007 keeps its zeros and =1+1 is no formula.  An
/// integer of up to 15 digits is a number, a Boolean is a Boolean, null is an empty cell, and any
/// other value is its JSON text.  The error is a message for the user, such as for a cell that is
/// too long for Excel.
std::expected<std::string, std::string> write_xlsx(std::string_view sheet_name,
                                                   const base::Json::Array& rows,
                                                   const std::vector<NumberColumn>& columns = {});

/// The arguments of `write_xlsx` for one of several sheets.
struct TableSheet {
    std::string_view name;
    std::size_t row_count;
    std::function<base::Json(std::size_t index)> read_row;  // is called twice for each
    const std::vector<NumberColumn>* columns;
};
/// Appends the file to the output, and keeps no row.  Throws as archive::ZipWriter does.
std::expected<void, std::string> write_xlsx(const std::vector<TableSheet>& tables,
                                            archive::Output& output, bool has_marks = false);

}  // namespace sheets
