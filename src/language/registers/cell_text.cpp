// SPDX-License-Identifier: Apache-2.0
#include "registers/cell_text.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "contract/file_schema.hpp"

namespace registers {

using base::Json;

namespace {

/// Returns the name of a file, or the marker of its secret, or null if it was erased.
Json find_file_cell(const Json& file) {
    const Json* details = contract::find_file_details(file);
    if (details == nullptr) return {};
    const Json* name = details->find("name");
    return name != nullptr ? *name : *details;
}

Json write_missing(const Missing& missing, CellStyle style) {
    switch (style) {
        case CellStyle::marked: return write_mark(missing.cause);
        case CellStyle::worded: return '(' + missing.describe() + ')';
    }
    std::unreachable();
}

}  // namespace

std::optional<Json> find_files_cell(const Json& value) {
    const auto is_file = [](const Json& one) {
        return one.find(contract::kFileRootMember) != nullptr;
    };
    if (is_file(value)) return find_file_cell(value);
    const auto* items = value.array();
    if (items == nullptr || items->empty() || !std::ranges::all_of(*items, is_file))
        return std::nullopt;
    std::string names;
    for (const Json& item : *items) {
        auto cell = find_file_cell(item);
        if (cell.members() != nullptr) return cell;
        if (cell.is_null()) continue;
        names += names.empty() ? "" : ", ";
        names += cell.string() != nullptr ? *cell.string() : base::write_json(cell);
    }
    return names;
}

Json write_cell(Cell cell, CellStyle style) {
    if (!cell) return write_missing(cell.error(), style);
    auto names = find_files_cell(*cell);
    auto shown = std::move(names ? *names : *cell);
    if (shown.string() == nullptr) return describe_markers(std::move(shown));
    return style == CellStyle::worded ? shown : Json{escape_mark(*shown.string())};
}

}  // namespace registers
