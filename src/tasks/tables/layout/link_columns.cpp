// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/link_columns.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "tables/layout/sheet_header.hpp"
#include "tables/layout/table_selection.hpp"
#include "text/normal_form.hpp"

namespace tables {

namespace {

using LinkColumnNames = std::map<std::size_t, std::string>;  // by the column that has the links

std::string_view shorten_address(std::string_view address) {
    for (const std::string_view scheme : {"https://", "http://", "mailto:"})
        if (address.starts_with(scheme)) address.remove_prefix(scheme.size());
    return address.substr(0, address.find_last_not_of('/') + 1);
}

/// Returns the column of each link that tells more than the text of its cell.
std::vector<std::size_t> list_hidden_addresses(const sheets::Sheet& sheet, sheets::Row row) {
    std::vector<std::size_t> hidden;
    for (auto link = sheet.links.lower_bound({row.number(), 0});
         link != sheet.links.end() && link->first.first == row.number(); ++link)
        if (const auto column = link->first.second;
            shorten_address(text::clean(row[column].shown)) != shorten_address(link->second))
            hidden.push_back(column);
    return hidden;
}

sheets::Rows insert_link_cells(const sheets::Sheet& sheet, std::size_t header_index,
                               std::size_t width, const LinkColumnNames& added) {
    sheets::Rows rows;
    for (std::size_t index = 0; index < sheet.rows.size(); ++index) {
        const auto row = sheet.rows[index];
        std::size_t next = 0;
        for (; next < width; ++next) rows.add_cell(row.number(), next, row[next]);
        for (const auto& [column, name] : added) {
            const auto link = sheet.links.find({row.number(), column});
            std::string_view cell;
            if (index == header_index) cell = name;
            if (index > header_index && link != sheet.links.end()) cell = link->second;
            rows.add_cell(row.number(), next++,
                          {cell, cell, sheets::CellType::text, sheets::CellOrigin::formula});
        }
        for (auto column = width; column < row.size(); ++column)
            rows.add_cell(row.number(), next++, row[column]);
        rows.end_row(row.number(), 0, row.is_hidden());
    }
    return rows;
}

void note_lost_links(sheets::Sheet& sheet, std::size_t header_index, const LinkColumnNames& added) {
    for (std::size_t index = 0; index < sheet.rows.size(); ++index) {
        const auto number = static_cast<std::uint64_t>(sheet.rows[index].number());
        for (const auto column : list_hidden_addresses(sheet, sheet.rows[index]))
            if (index <= header_index || !added.contains(column))
                sheet.extras[sheets::Extra::link].add(
                    sheets::CellRange{number, number, column, column});
    }
}

}  // namespace

void add_link_columns(sheets::Sheet& sheet, std::size_t header_index,
                      const std::function<bool(const std::string&, std::size_t)>& is_wanted) try {
    const auto names = list_column_names(sheet.rows[header_index]);
    const auto width = names.size();
    LinkColumnNames added;
    for (auto index = header_index + 1; index < sheet.rows.size(); ++index)
        for (const auto column : list_hidden_addresses(sheet, sheet.rows[index]))
            if (column < width && !added.contains(column))
                added[column] = text::clean(names[column] + " URL");
    std::erase_if(added, [&](const auto& one) { return std::ranges::contains(names, one.second); });
    auto next = width;
    if (std::ranges::none_of(added, [&](const auto& one) { return is_wanted(one.second, next++); }))
        added.clear();
    note_lost_links(sheet, header_index, added);
    if (added.empty()) return;
    sheet.rows = insert_link_cells(sheet, header_index, width, added);
    sheet.link_columns = added.size();
    // These belong to the cells beside the table, which have moved.
    sheet.formulas.erase(sheet.formulas.lower_bound(width), sheet.formulas.end());
    sheet.drop_downs.erase(sheet.drop_downs.lower_bound(width), sheet.drop_downs.end());
    std::erase_if(sheet.hidden_columns, [width](std::size_t column) { return column >= width; });
} catch (const sheets::Refusal& refusal) {
    refuse_unreadable(refusal);
}

}  // namespace tables
