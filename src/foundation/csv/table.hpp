// SPDX-License-Identifier: Apache-2.0
// Writes the CSV files of spreadsheet programs (RFC 4180).  The module `sheets` reads them.
//
// Such a program executes a cell that begins with = + - or @ as a formula, and any member of a
// network can put such a text into a record.  So `write_row` puts an apostrophe before it, and
// the reader removes the apostrophe again.  The same applies after each separator and line break
// inside a cell, because a program that expects another separator begins a new cell there.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace csv {

/// Excel reads a file as UTF-8 only if it begins with these bytes.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// Removes the apostrophes that `write_row` has put before formulas.
std::string unescape_formulas(std::string_view cell);

/// Returns true if a spreadsheet program takes the cell for a number or a date, and saves it
/// differently: 007, 1E5, 1.3, or an id of 12 digits.  A date such as 2004-02-29 keeps its meaning.
bool is_changed_by_spreadsheets(std::string_view cell);

/// Returns true if `write_row` puts an apostrophe into the cell.
bool gets_apostrophe(std::string_view cell);

/// A file with `kept` formulas has the exact texts, and is not safe in a spreadsheet program.
enum class Formulas : std::uint8_t { escaped, kept };

/// Returns a line with its line break.
std::string write_row(const std::vector<std::string>& cells, char separator = ',',
                      Formulas formulas = Formulas::escaped);

}  // namespace csv
