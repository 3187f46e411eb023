// SPDX-License-Identifier: Apache-2.0
#include "programs/tables/export_table.hpp"

#include <algorithm>

#include "csv/table.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/tables/record_comparison.hpp"

namespace programs {

using base::Json;

namespace {

/// Puts the columns first that identify a record, and those with ids of wallets last.
int rank_export_column(const std::string& name) {
    if (name == "key" || name == "id") return 0;
    if (name == "name") return 1;
    return name == "by" || name.ends_with("_by") ? 3 : 2;
}

}  // namespace

void ExportTable::add(const ListedRecord& record) {
    has_private_values_ = has_private_values_ || record.value != record.stored;
    rows_.push_back(Json::object({{"key", record.key}}));
    if (const Json* id = record.value.find("id"); !id || *id != Json{record.key})
        columns_.insert("key");
    add_cells({}, record.value);
}

void ExportTable::add_cells(const std::string& column, const Json& value) {
    const Json* missing = value.find("...");
    if (value.members() && !missing) {
        for (const auto& [name, member] : *value.members())
            add_cells(column.empty() ? name : column + '.' + name, member);
        return;
    }
    const auto name = column.empty() ? "value" : column;
    columns_.insert(name);
    if (missing && *missing == Json{"private"}) unreadable_columns_.insert(name);
    if (!missing && !value.is_null()) rows_.back().set(name, value);
}

std::vector<std::string> ExportTable::choose_columns(std::vector<std::string> wanted) const {
    for (const auto& name : wanted) {
        if (unreadable_columns_.contains(name))
            throw RefusedError{"The column " + name + " is private. It needs the role reads_" +
                               collection_.name + '.'};
        if (!rows_.empty() && name != "key" && !columns_.contains(name) && !collection_.find(name))
            throw UsageError{"No record has the column " + name +
                             ". Leave out --columns to see all columns."};
    }
    if (!wanted.empty()) return wanted;
    std::ranges::set_difference(columns_, unreadable_columns_, std::back_inserter(wanted));
    if (rows_.empty())
        for (const auto& member : collection_.members) wanted.push_back(member.name);
    if (wanted.empty()) wanted.emplace_back("key");
    std::ranges::sort(wanted, {}, [](const auto& name) {
        return std::pair{rank_export_column(name), name};
    });
    return wanted;
}

std::string ExportTable::write_csv(const std::vector<std::string>& columns, char separator) const {
    auto text = csv::write_row(columns, separator);
    for (const Json& row : rows_) {
        std::vector<std::string> cells;
        for (const auto& column : columns) {
            const Json* value = row.find(column);
            cells.push_back(value ? write_cell(*value) : "");
        }
        text += csv::write_row(cells, separator);
    }
    return text;
}

Json ExportTable::to_json(const std::vector<std::string>& columns) const {
    Json::Array rows;
    for (const Json& row : rows_) {
        rows.push_back(Json::object());
        for (const auto& column : columns)
            if (const Json* value = row.find(column)) rows.back().set(column, *value);
    }
    return rows;
}

}  // namespace programs
