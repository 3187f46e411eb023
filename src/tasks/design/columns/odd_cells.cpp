// SPDX-License-Identifier: Apache-2.0
#include "design/columns/odd_cells.hpp"

#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <utility>
#include "tables/cell_checks.hpp"

namespace design {

void settle_odd_cells(const SheetSurvey& survey, std::size_t index, ProposedSheet& sheet) {
    const auto& cells = survey.columns[index];
    auto& column = sheet.columns[index];
    const auto& member = column.member;
    const auto note = [&](const OddCells& odd, const char* code, const char* what,
                          const std::string& effect) {
        if (odd.count == 0) return;
        const int row = survey.row_numbers[odd.first];
        auto message = fmt::format("In row {}, {} has {}. {}", row, member.name, what, effect);
        if (odd.count > 1) message += fmt::format(" The column has {} such cells.", odd.count);
        column.notes.push_back(
            {row,
             {code, std::move(message),
              base::Json::object({{"count", static_cast<std::int64_t>(odd.count)},
                                  {"decimals", static_cast<std::int64_t>(member.decimals)},
                                  {"label", member.label},
                                  {"row", row}}),
              index}});
    };
    const char* code = member.is_optional ? "emptied_cells" : "refused_cells";
    const std::string effect = member.is_optional
                                   ? "The row is imported, and this cell stays empty."
                                   : "The column is required, so the import refuses the row.";
    note(cells.error_values, code, "an error value", effect);
    if (tables::needs_digits(member.kind))
        note(cells.stray_words, code, "a text without a digit", effect);
    if (!column.notes.empty() && member.is_optional)
        sheet.import.emptied.push_back("record." + member.name);
    if (member.kind != Kind::decimal || cells.long_numbers.count == 0) return;
    note(cells.long_numbers, "rounded_cells", "more decimals than a register keeps",
         fmt::format("The row is imported, and the number is rounded to {} decimals.",
                     member.decimals));
    sheet.import.rounded.push_back("record." + member.name);
}

}  // namespace design
