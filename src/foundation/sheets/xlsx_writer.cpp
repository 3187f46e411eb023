// SPDX-License-Identifier: Apache-2.0
#include "sheets/xlsx_writer.hpp"

#include <fmt/core.h>
#include <algorithm>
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
    if (table.row_count > kExcelRowsMax)
        return refuse_for_excel(fmt::format("The table has {} rows", table.row_count),
                                kExcelRowsMax);
    SheetPlan plan{make_sheet_name(table.name), {}, {}};
    for (const auto& numbers : *table.columns) plan.columns.push_back({.numbers = numbers});
    for (std::size_t row = 0; row < table.row_count; ++row) {
        const auto list = table.read_row(row);
        const auto* cells = list.array();
        if (cells == nullptr)
            return std::unexpected{fmt::format("Row {} is not an array of cells.", row + 1)};
        if (cells->size() > kExcelColumnsMax)
            return refuse_for_excel(fmt::format("Row {} has {} columns", row + 1, cells->size()),
                                    kExcelColumnsMax);
        if (row == 0) plan.header = *cells;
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
    return plan;
}

}  // namespace

std::expected<std::string, std::string> write_xlsx(std::string_view sheet_name,
                                                   const base::Json::Array& rows,
                                                   const std::vector<NumberColumn>& columns) {
    archive::Memory bytes;
    const auto read_row = [&rows](std::size_t index) { return rows[index]; };
    const auto written =
        write_xlsx({TableSheet{sheet_name, rows.size(), read_row, &columns}}, bytes);
    if (!written) return std::unexpected{written.error()};
    return bytes.take();
}

std::expected<void, std::string> write_xlsx(const std::vector<TableSheet>& tables,
                                            archive::Output& output, bool has_marks) {
    ZipSink sink{output};
    WorkbookWriter workbook{sink};
    for (const auto& table : tables) {
        auto plan = plan_table_sheet(table);
        if (!plan) return std::unexpected{std::move(plan.error())};
        workbook.begin_sheet(std::move(*plan));
        for (std::size_t row = 1; row < table.row_count; ++row)
            workbook.add_row(*table.read_row(row).array());
        workbook.end_sheet();
    }
    workbook.finish(has_marks);
    return {};
}

}  // namespace sheets
