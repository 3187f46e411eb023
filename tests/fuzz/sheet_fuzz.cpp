// SPDX-License-Identifier: Apache-2.0
// sheets: any bytes give rows of valid text, or a refusal.  Choosing the proposed encoding changes
// nothing, and the first row survives an export as CSV and as .xlsx.
#include "csv/table.hpp"
#include "sheet_checks.hpp"
#include "sheets/xlsx_writer.hpp"

FUZZ(input) {
    const auto sheet = read_checked_sheet(input);
    if (!sheet) return;
    const auto first = sheet->rows[0].to_texts();
    if (!sheet->encodings.empty()) {
        const auto chosen = sheets::read_sheet(input, {.encoding = sheet->encodings[0].name});
        CHECK(chosen && chosen->rows[0].to_texts() == first);
        for (const auto& choice : sheet->encodings)
            for (const auto& example : choice.examples) CHECK(base::is_utf8(example));
    }
    auto longer = first;
    longer.insert(longer.begin(), "a");  // a row must not begin with a byte order mark
    if (const auto again = sheets::read_sheet("a,b\n" + csv::write_row(longer), {.separator = ','}))
        CHECK(again->rows[1].to_texts() == longer);
    const base::Json cells{base::Json::Array(first.begin(), first.end())};
    if (const auto bytes = sheets::write_xlsx("a", base::Json::Array(1, cells)))
        CHECK(sheets::read_sheet(*bytes).value().rows[0].to_texts() == first);
}
