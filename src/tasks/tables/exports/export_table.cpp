// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_table.hpp"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <map>

#include "client/errors.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "read_model/tally.hpp"
#include "read_model/terms.hpp"
#include "registers/columns.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// No column has this name.
constexpr const char* kKeyOfRow = "(key)";

/// Returns the name of a file, or the marker of its secret, or null if it was erased.
Json find_file_cell(const Json& file) {
    const Json* details = contract::find_file_details(file);
    if (details == nullptr) return {};
    const Json* name = details->find("name");
    return name != nullptr ? *name : *details;
}

std::vector<std::string> write_export_cells(const Json& row) {
    std::vector<std::string> cells;
    for (const Json& cell : *row.array()) cells.push_back(cell.is_null() ? "" : write_cell(cell));
    return cells;
}

}  // namespace

std::ptrdiff_t rank_column(const registers::CollectionDescription& description,
                           const std::string& name) {
    if (name == "key") return 0;
    if (const auto& members = description.members; description.is_declared)
        return 1 + (std::ranges::find(members, name.substr(0, name.find('.'))) - members.begin());
    if (name == "id") return 0;
    if (name == "name") return 1;
    return name == "by" || name.ends_with("_by") ? 3 : 2;
}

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
        if (!cell.is_null()) names += (names.empty() ? "" : ", ") + write_cell(cell);
    }
    return names;
}

sheets::NumberColumn make_number_column(const registers::MemberType& type) {
    if (type.kind->make_cell_format == nullptr) return {};
    auto format = type.kind->make_cell_format(type);
    return {std::move(format.code), std::move(format.write_number)};
}

std::vector<std::string> ExportSheet::header() const { return write_export_cells(rows.front()); }

std::string ExportSheet::write_csv(char separator, csv::Formulas formulas) const {
    std::string text;
    for (const Json& row : rows)
        text += csv::write_row(write_export_cells(row), separator, formulas);
    return text;
}

std::string ExportSheet::write_xlsx(const ExportSheet* second) const {
    std::vector<sheets::TableSheet> all{{name, &rows, &numbers}};
    if (second != nullptr) all.push_back({second->name, &second->rows, &second->numbers});
    auto bytes = sheets::write_xlsx(all);
    if (!bytes) throw RefusedError{bytes.error()};
    return std::move(*bytes);
}

std::vector<std::string> ExportSheet::find_columns(bool (*matches)(std::string_view)) const {
    const auto names = header();
    std::vector<std::string> found;
    for (std::size_t column = 0; column < names.size(); ++column)
        if (std::ranges::any_of(
                rows, [&](const Json& row) { return matches(write_cell((*row.array())[column])); }))
            found.push_back(names[column]);
    return found;
}

void ExportTable::add(const ListedRecord& record) {
    has_private_values_ = has_private_values_ || record.value != record.stored;
    rows_.push_back(Json::object({{kKeyOfRow, record.key}, {"key", record.key}}));
    if (const Json* id = record.value.find("id");
        description_.key.size() != 1 && (!id || *id != Json{record.key}))
        columns_.insert("key");
    add_cells({}, record.value);
}

void ExportTable::add_cells(const std::string& column, const Json& value) {
    if (const auto cell = find_files_cell(value)) return add_cells(column, *cell);
    const Json* missing = value.find("...");
    if (value.members() && !missing) {
        for (const auto& [name, member] : *value.members())
            add_cells(column.empty() ? name : column + '.' + name, member);
        return;
    }
    const auto name = column.empty() ? "value" : column;
    columns_.insert(name);
    if (missing && *missing == Json{"private"}) unreadable_columns_.insert(name);
    const auto& type = description_.type_of(name);
    // A column that is public now can have been private, so the reader has not marked its `[]`.
    const bool is_cleared = value == Json{Json::Array{}} && !type.is(registers::kListType) &&
                            !type.is(registers::kAnyType);
    auto& row = rows_.back();
    if (is_cleared || (missing && *missing == Json{"erased"}))
        erased_.emplace(key_of(row), name);
    else if (missing)
        row.set(name, {});
    else if (!value.is_null())
        row.set(name, description_.is_declared
                          ? registers::read_in_type(value, type).value_or(value)
                          : value);
}

std::string ExportTable::key_of(const Json& row) { return write_cell(*row.find(kKeyOfRow)); }

bool ExportTable::is_misfit(const Json& row, const std::string& column) const {
    const Json* value = row.find(column);
    return description_.is_declared && value != nullptr && !value->is_null() &&
           !registers::read_in_type(*value, description_.type_of(column));
}

bool ExportTable::derive_column(const std::string& name,
                                const std::function<Json(const Json&)>& make) {
    bool has_cells = false;
    for (Json& row : rows_)
        if (auto cell = make(row); !cell.is_null()) {
            row.set(name, std::move(cell));
            has_cells = true;
        }
    return has_cells;
}

void ExportTable::check_column(const std::string& name) const {
    if (unreadable_columns_.contains(name))
        throw RefusedError{"The column " + name + " is private. It needs the role reads_" +
                           collection_.name + '.'};
    if (!rows_.empty() && name != "key" && !columns_.contains(name) && !collection_.find(name))
        throw UsageError{"No record has the column " + name +
                         ". Leave out this option to see all columns."};
}

void ExportTable::sort(const std::string& order) {
    const bool is_reversed = order.starts_with('-');
    const auto column = order.substr(is_reversed ? 1 : 0);
    check_column(column);
    // The node cannot sort the records of a chosen block.
    std::multimap<std::string, Json> sorted;
    for (Json& row : rows_) {
        auto key = read_model::sort_key_of(row.find(column), description_.type_of(column).kind);
        sorted.emplace(std::move(key), std::move(row));
    }
    rows_.clear();
    for (auto& entry : sorted) rows_.push_back(std::move(entry.second));
    if (is_reversed) std::ranges::reverse(rows_);
}

api::Totals ExportTable::add_up(const api::TotalsQuery& query, bool is_descending,
                                const std::set<std::string>& outdated) try {
    const auto grouped = query.group ? query.group->member : "";
    if (query.group) check_column(grouped);
    for (const auto& member : query.of)
        if (!unreadable_columns_.contains(member)) check_column(member);
    read_model::Tally tally{query, description_};
    std::string sort_key;
    const auto read = [&](const Json& row, const std::string& column) {
        const Json* value = is_misfit(row, column) ? nullptr : row.find(column);
        sort_key = read_model::sort_key_of(value, description_.type_of(column).kind);
        return value && value->is_null() ? std::nullopt : read_model::Tally::SortKey{sort_key};
    };
    const registers::Columns columns{entry_};
    const auto is_missing = [&](const Json& row, const std::string& column) {
        const auto key = key_of(row);
        const auto old = columns.find_replaced(column);
        if (description_.computed.contains(column) && outdated.contains(key)) return true;
        if (row.find(column) != nullptr) return is_misfit(row, column);
        return erased_.contains({key, column}) || erased_.contains({key, old}) ||
               row.find(old) != nullptr;
    };
    std::map<std::string, std::vector<Json*>> groups;
    for (std::int64_t index = 0; Json & row : rows_) {
        const auto group = tally.add_records(read(row, grouped), index++);
        for (std::size_t i = 0; i < query.of.size(); ++i) {
            tally.add_value(group, i, read(row, query.of[i]));
            if (is_missing(row, query.of[i])) tally.add_missing(group, i);
        }
        groups[tally.order_of(group)].push_back(&row);
    }
    auto totals = tally.finish([&](std::int64_t index, api::GroupTotals& group) {
        group.value = *rows_[static_cast<std::size_t>(index)].find(grouped);
    });
    std::vector<Json> ordered;
    while (!groups.empty())
        for (const auto next =
                 groups.extract(is_descending ? std::prev(groups.end()) : groups.begin());
             Json * row : next.mapped())
            ordered.push_back(std::move(*row));
    rows_ = std::move(ordered);
    if (is_descending) std::ranges::reverse(totals.groups);
    return totals;
} catch (const api::TotalsRefusal& refusal) {
    if (refusal.type) throw RefusedError{refusal.detail};
    throw UsageError{refusal.detail};
}

std::vector<std::string> ExportTable::list_columns_of(
    const std::vector<std::string>& members) const {
    const auto all = choose_columns({});
    std::vector<std::string> columns;
    for (const auto& member : members) {
        const auto known = columns.size();
        std::ranges::copy_if(all, std::back_inserter(columns), [&](const std::string& column) {
            return column.starts_with(member + '.');
        });
        const auto is_inside = [&](const std::string& column) {
            return (column + '.').starts_with(member + '.');
        };
        if (columns.size() == known && std::ranges::none_of(unreadable_columns_, is_inside))
            columns.push_back(member);
    }
    return columns;
}

std::vector<std::string> ExportTable::choose_columns(std::vector<std::string> wanted) const {
    for (const auto& name : wanted) check_column(name);
    if (!wanted.empty()) return wanted;
    std::ranges::set_difference(columns_, unreadable_columns_, std::back_inserter(wanted));
    if (rows_.empty())
        for (const auto& member : collection_.members) wanted.push_back(member.name);
    if (wanted.empty()) wanted.emplace_back("key");
    std::ranges::sort(wanted, {}, [this](const std::string& name) {
        return std::pair{rank_column(description_, name), name};
    });
    return wanted;
}

ExportSheet ExportTable::to_sheet(const std::vector<std::string>& columns) const {
    ExportSheet sheet{collection_.name, {}};
    sheet.rows.emplace_back(Json::Array(columns.begin(), columns.end()));
    for (const Json& row : rows_) {
        Json::Array cells;
        for (const auto& column : columns) {
            const Json* value = row.find(column);
            cells.push_back(value ? *value : Json{});
        }
        sheet.rows.emplace_back(std::move(cells));
    }
    for (const auto& column : columns)
        sheet.numbers.push_back(make_number_column(description_.type_of(column)));
    return sheet;
}

Json ExportTable::to_json(const std::vector<std::string>& columns) const {
    Json::Array rows;
    for (const Json& row : rows_) {
        rows.push_back(Json::object());
        for (const auto& column : columns)
            if (const Json* value = row.find(column); value && !value->is_null())
                rows.back().set(column, *value);
    }
    return rows;
}

}  // namespace tables
