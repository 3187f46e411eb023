// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/drop_down_lists.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "tables/cell_checks.hpp"
#include "tables/layout/sheet_header.hpp"
#include "text/normal_form.hpp"

namespace tables {

std::vector<std::string> list_offered_values(sheets::DropDownReader& reader,
                                             const sheets::Sheet& sheet, std::size_t column,
                                             int header_row) {
    constexpr std::size_t kValueBytesMax = 1'000;
    std::vector<std::string> values;
    if (!sheet.drop_downs.contains(column)) return values;
    for (const auto& list : sheet.drop_downs.at(column)) {
        if (std::cmp_less_equal(list.last_row, header_row)) continue;
        const auto offered = reader.list_values(sheet, list, kListedValuesMax);
        if (offered.empty()) return {};
        for (const auto& value : offered) {
            if (value.size() > kValueBytesMax) return {};
            if (auto clean = text::clean(value); !clean.empty() && !is_spreadsheet_error(clean) &&
                                                 !std::ranges::contains(values, clean))
                values.push_back(std::move(clean));
        }
    }
    if (values.size() > kListedValuesMax) values.clear();
    return values;
}

std::string name_list_sheet(const std::string& sheet, std::size_t column) {
    return sheet + "/#" + std::to_string(column + 1);
}

std::optional<sheets::Sheet> read_list_sheet(std::string_view bytes, const std::string& name,
                                             int header_row) {
    const auto mark = name.rfind("/#");
    if (mark == std::string::npos || std::cmp_greater(header_row, sheets::kRowNumberMax))
        return std::nullopt;
    const auto digits = std::string_view{name}.substr(mark + 2);
    std::size_t position = 0;
    if (std::from_chars(digits.begin(), digits.end(), position).ptr != digits.end() ||
        position == 0)
        return std::nullopt;
    const auto source = sheets::read_sheet(bytes, {.sheet = name.substr(0, mark)});
    if (!source) return std::nullopt;
    int row = header_row > 0 ? header_row : source->rows[guess_header_index(source->rows)].number();
    sheets::DropDownReader reader{bytes};
    auto values = list_offered_values(reader, *source, position - 1, row);
    if (values.empty()) return std::nullopt;
    values.insert(values.begin(), kListHeader);
    sheets::Sheet list;
    list.format = source->format;
    list.name = name;
    for (const auto& value : values) {
        list.rows.add_cell(row, 0, {value, value});
        list.rows.end_row(row++, 1, false);
    }
    return list;
}

}  // namespace tables
