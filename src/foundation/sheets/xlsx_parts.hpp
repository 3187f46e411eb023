// SPDX-License-Identifier: Apache-2.0
// The parts of an .xlsx file that all of its sheets share.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sheets/number_format.hpp"
#include "sheets/sheet.hpp"
#include "sheets/zip_file.hpp"

namespace sheets {

struct XlsxSheet {
    std::string name;
    bool is_hidden = false;
    std::string part;  // empty if the sheet is a chart
};

struct XlsxWorkbook {
    std::vector<XlsxSheet> sheets;
    std::vector<std::pair<std::string, std::string>> named_ranges;  // names and references
    bool counts_from_1904 = false;
    /// The file asks for all formulas to be calculated, as libraries do that cannot calculate.
    bool needs_calculation = false;
    std::string strings;                            // the shared strings, one after the other
    std::vector<std::uint32_t> string_ends;         // in `strings`
    std::map<std::uint32_t, NumberFormat> formats;  // by their ids
    std::vector<std::uint32_t> styles;              // the id of each style's format

    /// Throws `Refusal` if there is no such string.
    [[nodiscard]] std::string_view find_string(std::uint32_t index) const;
};

/// Throws `Refusal`.
XlsxWorkbook read_xlsx_parts(ZipReader& zip);

/// What a sheet has outside its own part.
struct XlsxSheetRelations {
    std::vector<std::string> extra_parts;          // with its comments and drawings
    std::map<std::string, std::string> addresses;  // of its links, by their ids
    std::vector<std::string> table_parts;
};
/// Throws `Refusal`.
XlsxSheetRelations read_sheet_relations(ZipReader& zip, const XlsxSheet& sheet);

/// Returns nothing if the part does not say which cells the table has.
std::optional<DeclaredTable> read_table_part(ZipReader& zip, const std::string& part);

/// Returns true if the text begins with an escaped UTF-16 unit, such as _x000D_.
bool starts_with_xlsx_escape(std::string_view text);
std::string unescape_xlsx_text(std::string_view text);

}  // namespace sheets
