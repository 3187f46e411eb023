// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/export_table.hpp"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <map>

#include "api/access/role_advice.hpp"
#include "client/errors.hpp"
#include "contract/formats.hpp"
#include "read_model/tally.hpp"
#include "read_model/terms.hpp"
#include "registers/cell_text.hpp"
#include "registers/table.hpp"
#include "tables/record_comparison.hpp"

namespace tables {

using namespace client;
using base::Json;
using registers::Cause;
using registers::Missing;

namespace {

constexpr std::size_t kExportPieceBytes = 192 << 10;

/// Whether a declared column is exported even if no record has a value.  Files, sign-offs and other
/// objects are not, and neither is a column that a change of type replaces.
bool is_plain_column(const registers::Table& description, const registers::Column& column) {
    return !column.type.is(registers::kObjectType) && !column.type.is(registers::kAnyType) &&
           description.lineage.find_column(column.name) == column.name;
}

std::vector<std::string> write_export_cells(const Json& row) {
    std::vector<std::string> cells;
    cells.reserve(row.array()->size());
    for (const Json& cell : *row.array()) cells.push_back(cell.is_null() ? "" : write_cell(cell));
    return cells;
}

}  // namespace

std::ptrdiff_t rank_column(const registers::Table& description, const std::string& name) {
    if (name == "key") return 0;
    if (const auto& columns = description.columns; description.is_declared)
        return 1 + (std::ranges::find(columns, name.substr(0, name.find('.')),
                                      &registers::Column::name) -
                    columns.begin());
    if (name == "id") return 0;
    if (name == "name") return 1;
    return name == "by" || name.ends_with("_by") ? 3 : 2;
}

sheets::NumberColumn make_number_column(const registers::ColumnType& type) {
    if (type.kind->make_cell_format == nullptr) return {};
    auto format = type.kind->make_cell_format(type);
    return {std::move(format.code), std::move(format.write_number)};
}

std::vector<std::string> ExportSheet::header() const { return write_export_cells(rows.read(0)); }

std::string ExportSheet::write_csv(char separator, csv::Formulas formulas) const {
    std::string text;
    write_csv(separator, formulas, [&text](std::string_view piece) { text += piece; });
    return text;
}

void ExportSheet::write_csv(char separator, csv::Formulas formulas, const ByteSink& sink) const {
    std::string text;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        text += csv::write_row(write_export_cells(rows.read(i)), separator, formulas);
        if (text.size() >= kExportPieceBytes) sink(std::exchange(text, {}));
    }
    sink(text);
}

void ExportSheet::write_json(const ByteSink& sink) const {
    const auto names = header();
    std::string text = "[";
    for (std::size_t i = 1; i < rows.size(); ++i) {
        auto row = rows.read(i);
        auto object = Json::object();
        for (std::size_t column = 0; column < names.size(); ++column)
            if (Json& cell = (*row.array())[column]; !cell.is_null())
                object.set(names[column],
                           cell.string()
                               ? Json{std::string{registers::unescape_mark(*cell.string())}}
                               : std::move(cell));
        text += (i == 1 ? "" : ",") + base::write_json(object);
        if (text.size() >= kExportPieceBytes) sink(std::exchange(text, {}));
    }
    sink(text + ']');
}

void ExportSheet::write_xlsx(const ByteSink& sink, const ExportSheet* second) const {
    std::vector<sheets::TableSheet> all;
    for (const auto* sheet : {this, second})
        if (sheet != nullptr)
            all.push_back({sheet->name, sheet->rows.size(),
                           std::bind_front(&ScratchRows::read, &sheet->rows), &sheet->numbers});
    ScratchBytes file;  // the size of a part comes before it
    if (const auto written = sheets::write_xlsx(all, file, true); !written)
        throw RefusedError{written.error()};
    for (std::size_t offset = 0; offset < file.size(); offset += kExportPieceBytes)
        sink(file.read(offset, std::min<std::size_t>(kExportPieceBytes, file.size() - offset)));
}

std::vector<std::string> ExportSheet::find_columns(bool (*matches)(std::string_view)) const {
    const auto names = header();
    std::vector<bool> has_match(names.size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const auto row = rows.read(i);
        for (std::size_t column = 0; column < names.size(); ++column)
            has_match[column] = has_match[column] || matches(write_cell((*row.array())[column]));
    }
    std::vector<std::string> found;
    for (std::size_t column = 0; column < names.size(); ++column)
        if (has_match[column]) found.push_back(names[column]);
    return found;
}

ExportTable::UsedColumn& ExportTable::use_column(const std::string& name) {
    const auto [place, is_new] = columns_.try_emplace(name);
    if (is_new) place->second.type = description_.type_of(name);
    return place->second;
}

bool ExportTable::is_unreadable(const std::string& column) const {
    const auto found = columns_.find(column);
    return found != columns_.end() && found->second.is_unreadable();
}

void ExportTable::add(const ListedRecord& record) {
    const auto& cells = record.cells;
    ExportRow row{record.key, {{"key", Json{record.key}}}};
    if (description_.key.size() != 1 && cells.value("id") != Json{record.key}) use_column("key");
    for (const auto& [name, cell, is_private, is_erased_in_part] : cells.stored_columns()) {
        const bool waits = !cell && cell.error().cause == Cause::not_converted;
        const auto& old =
            waits ? cells.column(description_.lineage.find_replaced(name)).cell : cell;
        add_cell(row, name, old ? old : cell);
        if (is_erased_in_part) row.incomplete.insert(name);
        if (is_private || cells.find_cause(name) == Cause::erased) has_private_values_ = true;
    }
    for (const auto& column : cells.derived_columns()) {
        const auto& type = use_column(column.name).type;
        if (column.cell != registers::Cell{}) row.cells[column.name] = column.cell;
        if (column.cell && type.is_private) has_private_values_ = true;
    }
    rows_.add(std::move(row).pack());
}

void ExportTable::add_cell(ExportRow& row, const std::string& column, const registers::Cell& cell) {
    if (!cell) return add_missing(row, column, cell.error());
    const Json& value = *cell;
    if (auto names = registers::find_files_cell(value))
        return add_cell(row, column, registers::read_marked_cell(std::move(*names)));
    if (const auto* parts = value.members()) {
        for (const auto& [name, part] : *parts)
            add_cell(row, std::string{column}.append(".").append(name),
                     registers::read_marked_cell(part));
        return;
    }
    auto& used = use_column(column);
    if (value.is_null() || registers::is_removed_value(value, used.type)) return;
    used.has_value = true;
    auto typed =
        description_.is_declared ? registers::read_in_type(value, used.type) : std::nullopt;
    row.cells.insert_or_assign(row.cells.end(), column, typed ? std::move(*typed) : Json{value});
}

void ExportTable::add_missing(ExportRow& row, const std::string& column, const Missing& missing) {
    if (missing.cause != Cause::not_converted) use_column(column);
    if (missing.cause == Cause::erased || missing.cause == Cause::not_converted) {
        row.incomplete.insert(column);
        return;
    }
    if (missing.cause == Cause::withheld && missing.organisations.empty())
        use_column(column).is_withheld = true;
    if (missing.cause == Cause::not_delivered) ++undelivered_;
    row.cells[column] = std::unexpected{missing};
}

ExportRow ExportTable::read_row(std::size_t index) const {
    return ExportRow::unpack(rows_.read(index));
}

bool ExportTable::is_derived(const std::string& column) const {
    return description_.column(column).origin == registers::Origin::derived;
}

bool ExportTable::is_misfit(const ExportRow& row, const std::string& column) const {
    const Json* value = row.find_value(column);
    return description_.is_declared && value != nullptr &&
           !registers::read_in_type(*value, description_.type_of(column));
}

bool ExportTable::derive_column(const std::string& name,
                                const std::function<Json(const ExportRow&)>& make) {
    bool has_cells = false;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        auto row = read_row(i);
        auto cell = make(row);
        if (cell.is_null()) continue;
        row.cells[name] = std::move(cell);
        rows_.replace(i, std::move(row).pack());
        has_cells = true;
    }
    return has_cells;
}

void ExportTable::check_column(const std::string& name) const {
    if (is_unreadable(name))
        throw RefusedError{"The column " + name + " is private. It needs the role reads_" +
                           collection_->name + ", or one that may read this column. " +
                           api::kWhoGivesRoles + '.'};
    if (rows_.size() > 0 && name != "key" && !columns_.contains(name) && !collection_->find(name))
        throw UsageError{"No record has the column " + name +
                         ". Leave out this option to see all columns."};
}

void ExportTable::sort(const std::string& order) {
    const bool is_reversed = order.starts_with('-');
    const auto column = order.substr(is_reversed ? 1 : 0);
    check_column(column);
    // The node cannot sort the records of a chosen block.
    std::vector<std::string> keys;
    std::vector<std::size_t> sorted;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        keys.push_back(read_model::sort_key_of(read_row(i).find_value(column),
                                               description_.type_of(column).kind));
        sorted.push_back(i);
    }
    std::ranges::stable_sort(sorted, {},
                             [&keys](std::size_t i) { return std::string_view{keys[i]}; });
    if (is_reversed) std::ranges::reverse(sorted);
    rows_.reorder(sorted);
}

void ExportTable::sort_running_numbers() {
    if (description_.is_numbered()) sort("key");
}

api::Totals ExportTable::add_up(const api::TotalsQuery& query, bool is_descending,
                                const std::set<std::string>& outdated) try {
    const auto grouped = query.group ? query.group->member : "";
    if (query.group) check_column(grouped);
    for (const auto& member : query.of)
        if (!is_unreadable(member)) check_column(member);
    read_model::Tally tally{query, description_};
    std::string sort_key;
    const auto read = [&](const ExportRow& row, const std::string& column) {
        const Json* value = is_misfit(row, column) ? nullptr : row.find_value(column);
        sort_key = read_model::sort_key_of(value, description_.type_of(column).kind);
        return row.find_cause(column) ? std::nullopt : read_model::Tally::SortKey{sort_key};
    };
    const auto is_missing = [&](const ExportRow& row, const std::string& column) {
        if (row.cells.contains(column)) return is_misfit(row, column);
        return row.incomplete.contains(column.substr(0, column.find('.')));
    };
    const auto find_mark = [&](const ExportRow& row, const std::string& column) {
        return is_derived(column) ? row.find_cause(column) : std::nullopt;
    };
    std::map<std::string, std::vector<std::size_t>> groups;
    for (std::size_t index = 0; index < rows_.size(); ++index) {
        const auto row = read_row(index);
        const auto example = static_cast<std::int64_t>(index);
        const auto group_mark = find_mark(row, grouped);
        const auto group = group_mark ? tally.add_marked_record(*group_mark, example)
                                      : tally.add_records(read(row, grouped), example);
        if (query.group && is_missing(row, grouped)) tally.add_ungrouped(1);
        for (std::size_t i = 0; i < query.of.size(); ++i) {
            if (const auto mark = find_mark(row, query.of[i]))
                tally.add_mark(group, i, *mark);
            else
                tally.add_value(group, i, read(row, query.of[i]));
            if (is_missing(row, query.of[i]) ||
                (description_.column(query.of[i]).origin == registers::Origin::computed &&
                 outdated.contains(row.key)))
                tally.add_missing(group, i);
        }
        groups[tally.order_of(group)].push_back(index);
    }
    auto totals = tally.finish([&](std::int64_t index, api::GroupTotals& group) {
        group.value = read_row(static_cast<std::size_t>(index)).cells.at(grouped).value();
    });
    std::vector<std::size_t> ordered;
    while (!groups.empty())
        for (const auto next =
                 groups.extract(is_descending ? std::prev(groups.end()) : groups.begin());
             const auto index : next.mapped())
            ordered.push_back(index);
    rows_.reorder(ordered);
    if (is_descending) std::ranges::reverse(totals.groups);
    return totals;
} catch (const api::QueryRefusal& refusal) {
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
        const auto is_hidden_part = [&](const auto& column) {
            return column.second.is_unreadable() && (column.first + '.').starts_with(member + '.');
        };
        if (columns.size() == known && std::ranges::none_of(columns_, is_hidden_part))
            columns.push_back(member);
    }
    return columns;
}

std::vector<std::string> ExportTable::choose_columns(std::vector<std::string> wanted) const {
    for (const auto& name : wanted) check_column(name);
    if (!wanted.empty()) return wanted;
    for (const auto& [name, column] : columns_)
        if (!column.is_unreadable()) wanted.push_back(name);
    if (rows_.size() == 0)
        wanted = collection_->list_names();
    else if (description_.is_declared)
        for (const auto& column : description_.columns)
            if (is_plain_column(description_, column) && !columns_.contains(column.name))
                wanted.push_back(column.name);
    if (wanted.empty()) wanted.emplace_back("key");
    std::ranges::sort(wanted, {}, [this](const std::string& name) {
        return std::pair{rank_column(description_, name), name};
    });
    return wanted;
}

ExportSheet ExportTable::to_sheet(const std::vector<std::string>& columns) const {
    ExportSheet sheet{collection_->name, {}};
    sheet.rows.add(Json::Array(columns.begin(), columns.end()));
    for (const auto& column : columns)
        sheet.numbers.push_back(make_number_column(description_.type_of(column)));
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        auto row = read_row(i);
        Json::Array cells;
        cells.reserve(columns.size());
        for (const auto& column : columns)
            cells.push_back(registers::write_cell(row.cells[column], registers::CellStyle::marked));
        sheet.rows.add(std::move(cells));
    }
    return sheet;
}

}  // namespace tables
