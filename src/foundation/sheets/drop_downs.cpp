// SPDX-License-Identifier: Apache-2.0
#include "sheets/drop_downs.hpp"

#include <cstdint>
#include <utility>

#include "sheets/references.hpp"

namespace sheets {

namespace {

/// Reads `"a,b"` of .xlsx, which `&` can join from pieces, and `"a";"b"` of .ods.
std::vector<std::string> split_written_list(std::string_view source, Format format) {
    std::vector<std::string> values(1);
    bool is_quoted = false;
    for (std::size_t at = 0; at < source.size(); ++at) {
        const char c = source[at];
        if (is_quoted && source.substr(at).starts_with(R"("")"))
            values.back() += source[at++];
        else if (c == '"')
            is_quoted = !is_quoted;
        else if (is_quoted ? c == ',' && format == Format::xlsx : c == ';')
            values.emplace_back();
        else if (is_quoted)
            values.back() += c;
        else if (c != '&' && c != ' ')
            return {};
    }
    return values;
}

}  // namespace

const Rows& DropDownReader::find_rows(const Sheet& sheet, const std::string& name) {
    if (name == sheet.name && sheet.link_columns == 0) return sheet.rows;
    if (std::exchange(other_name_, name) != name) {
        auto other = read_sheet(bytes_, {.sheet = name});
        other_rows_ = other && other->name == name ? std::move(other->rows) : Rows{};
    }
    return other_rows_;
}

std::vector<std::string> DropDownReader::list_values(const Sheet& sheet, const DropDown& list,
                                                     std::size_t max) {
    std::vector<std::string> values;
    if (list.source.starts_with('"')) {
        values = split_written_list(list.source, sheet.format);
    } else if (const auto reference = parse_reference(list.source)) {
        const auto& rows =
            find_rows(sheet, reference->sheet.empty() ? sheet.name : reference->sheet);
        const auto& range = reference->range;
        for (std::size_t index = 0; index < rows.size() && values.size() <= max; ++index) {
            const auto row = rows[index];
            const auto number = static_cast<std::uint64_t>(row.number());
            if (number < range.first_row || number > range.last_row) continue;
            for (auto column = range.first_column;
                 column <= range.last_column && column < row.size(); ++column)
                if (!row[column].shown.empty()) values.emplace_back(row[column].shown);
        }
    }
    if (values.size() > max) values.clear();
    return values;
}

}  // namespace sheets
