// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_row.hpp"

#include <cstddef>
#include <cstdint>
#include <utility>

namespace tables {

using base::Json;
using registers::Cause;

const Json* ExportRow::find_value(const std::string& column) const {
    const auto found = cells.find(column);
    return found == cells.end() || !found->second ? nullptr : &*found->second;
}

std::optional<Cause> ExportRow::find_cause(const std::string& column) const {
    const auto found = cells.find(column);
    if (found == cells.end() || found->second) return std::nullopt;
    return found->second.error().cause;
}

/// The list has the key and `incomplete`.  Then each cell has its column, whether it has a value,
/// and that value or the number of its cause.
Json ExportRow::pack() && {
    Json::Array items;
    items.reserve(2 + (3 * cells.size()));
    items.emplace_back(std::move(key));
    items.emplace_back(Json::Array(incomplete.begin(), incomplete.end()));
    for (auto& [column, cell] : cells) {
        items.emplace_back(column);
        items.emplace_back(cell.has_value());
        items.push_back(cell ? std::move(*cell)
                             : Json{std::int64_t{std::to_underlying(cell.error().cause)}});
    }
    return items;
}

ExportRow ExportRow::unpack(Json packed) {
    auto& items = *packed.array();
    ExportRow row{*items[0].string()};
    for (const Json& column : *items[1].array()) row.incomplete.insert(*column.string());
    for (std::size_t i = 2; i < items.size(); i += 3) {
        auto& cell = row.cells.try_emplace(row.cells.end(), *items[i].string())->second;
        if (*items[i + 1].boolean())
            cell = std::move(items[i + 2]);
        else
            cell = std::unexpected{static_cast<Cause>(*items[i + 2].integer())};
    }
    return row;
}

}  // namespace tables
