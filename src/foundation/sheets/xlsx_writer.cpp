// SPDX-License-Identifier: Apache-2.0
#include "sheets/xlsx_writer.hpp"

#include <fmt/core.h>
#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

#include "sheets/workbook_writer.hpp"

namespace sheets {

namespace {

/// Excel allows 31 characters, and refuses some.  The names of collections are ASCII.
std::string make_sheet_name(std::string_view wanted) {
    std::string name{wanted.substr(0, 31)};
    for (char& c : name)
        if (c < ' ' || c > '~' || std::string_view{R"([]:*?/\'"<>&)"}.contains(c)) c = '-';
    return name.empty() ? "Sheet1" : name;
}

std::size_t count_utf16_units(const base::Json& value) {
    if (value.is_null()) return 0;
    const auto text = value.string() ? *value.string() : base::write_json(value);
    const auto pairs = std::ranges::count_if(text, [](unsigned char c) { return c >= 0xF0; });
    return base::code_points(text) + static_cast<std::size_t>(pairs);
}

std::unexpected<std::string> refuse_for_excel(const std::string& what, std::size_t limit) {
    return std::unexpected{
        fmt::format("{}; the limit of Excel is {}. Export less, or export CSV.", what, limit)};
}

std::expected<SheetPlan, std::string> plan_table_sheet(const TableSheet& table) {
    const auto& rows = *table.rows;
    if (rows.size() > kExcelRowsMax)
        return refuse_for_excel(fmt::format("The table has {} rows", rows.size()), kExcelRowsMax);
    SheetPlan plan{make_sheet_name(table.name), {}, {}};
    for (const auto& numbers : *table.columns) plan.columns.push_back({.numbers = numbers});
    for (std::size_t row = 0; row < rows.size(); ++row) {
        const auto* cells = rows[row].array();
        if (cells == nullptr)
            return std::unexpected{fmt::format("Row {} is not an array of cells.", row + 1)};
        if (cells->size() > kExcelColumnsMax)
            return refuse_for_excel(fmt::format("Row {} has {} columns", row + 1, cells->size()),
                                    kExcelColumnsMax);
        plan.columns.resize(std::max(plan.columns.size(), cells->size()));
        for (std::size_t column = 0; column < cells->size(); ++column) {
            const auto units = count_utf16_units((*cells)[column]);
            if (units > kExcelCellUnitsMax)
                return refuse_for_excel(
                    fmt::format("Cell {} has too many characters", name_cell(row, column)),
                    kExcelCellUnitsMax);
            auto& planned = plan.columns[column];
            planned.width = std::clamp<std::size_t>(units + 3, planned.width, 50);
            if (const auto style = choose_cell_style((*cells)[column]); style != CellStyle::text)
                planned.style = style;
        }
    }
    if (!rows.empty()) plan.header = *rows.front().array();
    return plan;
}

}  // namespace

std::expected<std::string, std::string> write_xlsx(std::string_view sheet_name,
                                                   const base::Json::Array& rows,
                                                   const std::vector<NumberColumn>& columns) {
    return write_xlsx({TableSheet{sheet_name, &rows, &columns}});
}

std::expected<std::string, std::string> write_xlsx(const std::vector<TableSheet>& tables) {
    archive::Memory bytes;
    ZipSink sink{bytes};
    WorkbookWriter workbook{sink};
    for (const auto& table : tables) {
        auto plan = plan_table_sheet(table);
        if (!plan) return std::unexpected{std::move(plan.error())};
        workbook.begin_sheet(std::move(*plan));
        for (const auto& row : *table.rows | std::views::drop(1)) workbook.add_row(*row.array());
        workbook.end_sheet();
    }
    workbook.finish();
    return bytes.take();
}

}  // namespace sheets
