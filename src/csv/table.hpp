// SPDX-License-Identifier: Apache-2.0
// Reads and writes the CSV files of spreadsheet programs (RFC 4180).
//
// Such a program executes a cell that begins with = + - or @ as a formula, and any member of a
// network can put such a text into a record.  So `write_row` puts an apostrophe before it, and
// `read_table` removes the apostrophe again.  The same applies after each separator and line break
// inside a cell, because a program that expects another separator begins a new cell there.
#pragma once
#include <cstddef>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace csv {

inline constexpr std::size_t kFileBytesMax = 32 << 20;
inline constexpr std::size_t kRowsMax = 100'000;  // without the header
inline constexpr std::size_t kColumnsMax = 256;
/// Excel reads a file as UTF-8 only if it begins with these bytes.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

struct Row {
    int number = 0;                  // as a spreadsheet program shows it
    std::vector<std::string> cells;  // without the empty ones at the end
};

struct Table {
    std::string encoding;
    char separator = ',';
    std::vector<std::string> header;
    std::vector<Row> rows;  // without empty ones
};

/// Recognises the encoding and the separator.  Removes spaces around a cell, unless they are inside
/// quotes.  The error is a message for the user.  tests/csv_cases.json has examples.
std::expected<Table, std::string> read_table(std::string_view bytes);

/// Removes the apostrophes that `write_row` has put before formulas.
std::string unescape_formulas(std::string_view cell);

/// Returns a line with its line break.
std::string write_row(const std::vector<std::string>& cells, char separator = ',');

}  // namespace csv
