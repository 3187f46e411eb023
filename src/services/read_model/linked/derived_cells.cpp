// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/derived_cells.hpp"

#include <utility>

#include "api/records/private_values.hpp"
#include "zones/zones.hpp"

namespace read_model {

using base::Json;
using registers::Cause;
using registers::Cell;

DerivedCells::DerivedCells(LinkedTables& tables, const api::RecordQuery& query,
                           registers::DerivedColumns formulas,
                           const std::vector<std::string>& names)
    : tables_{tables},
      collection_{query.collection},
      columns_{std::move(formulas)},
      evaluator_{columns_, *this, query.today.value(), zones::find(query.time_zone)},
      shown_{columns_, *this, query.today.value(), zones::find(query.time_zone)} {
    const auto* reader = query.find_reader ? query.find_reader(collection_) : nullptr;
    for (const auto& name : names)
        if (reader == nullptr || reader->rights().needs_derived(name))
            own_[name] = columns_.find(collection_, name);
}

Cell DerivedCells::read(const registers::DerivedInput& input, const std::string& key) {
    auto& table = tables_.open(input.collection);
    const auto record = table.find_record(key);
    auto value = record ? table.read(*record, input.member) : Cell{};
    if (is_showing_ && value && !value->is_null()) table.note_input(key, input.member);
    return value;
}

std::expected<std::vector<std::string>, Cause> DerivedCells::list_referring(
    const registers::DerivedInput& reference, const std::string& key) {
    auto& table = tables_.open(reference.collection);
    // The index would miss some records, and the result would be a partial one.
    if (table.is_unconverted(reference.member) ||
        table.collection().description->type_of(reference.member).is_private)
        return std::unexpected{Cause::not_converted};
    std::vector<std::string> keys;
    for (const auto record : table.list_referring(reference.member, key))
        keys.push_back(table.key_of(record));
    return keys;
}

Cell DerivedCells::evaluate(const registers::DerivedColumn* column, const std::string& key) {
    tables_.budget().spend(1);
    if (column == nullptr) return std::unexpected{Cause::invalid};
    return (is_showing_ ? shown_ : evaluator_).evaluate(*column, key);
}

Json DerivedCells::describe(const std::string& key) {
    auto cells = Json::object();
    for (const auto& [name, column] : own_) {
        is_showing_ = column != nullptr && column->type.is_private;
        try {
            cells.set(name, registers::write_derived_cell(evaluate(column, key)));
        } catch (const TooManyCells&) {
            cells.set(name, registers::write_derived_cell(std::unexpected{Cause::too_many}));
        }
    }
    is_showing_ = false;
    return cells;
}

DerivedCells::Result DerivedCells::compute_cell(const registers::DerivedColumn* column,
                                                std::int64_t record) {
    auto value = evaluate(column, tables_.open(collection_).key_of(record));
    auto sort_key = value ? sort_key_of(&*value, column->type.kind) : sort_key_of(nullptr);
    return {record, std::move(sort_key), std::move(value)};
}

std::vector<DerivedCells::Result> DerivedCells::compute_column(
    const std::string& name, const std::optional<RecordIds>& selected) {
    const auto* column = own_.at(name);
    const auto records =
        selected ? *selected : tables_.open(collection_).collection().list_records();
    std::vector<Result> cells;
    cells.reserve(records.size());
    for (const auto record : records) cells.push_back(compute_cell(column, record));
    return cells;
}

Verdict DerivedCells::test(std::int64_t record, const std::vector<SortKeyFilter>& filters) {
    auto verdict = Verdict::passes;
    for (const auto& filter : filters) {
        if (!has(filter.member) || verdict == Verdict::fails) continue;
        const auto cell = compute_cell(own_.at(filter.member), record);
        verdict = combine(verdict, cell.value ? to_verdict(filter.accepts(cell.sort_key))
                                              : test_missing(filter, cell.value.error().cause));
    }
    return verdict;
}

}  // namespace read_model
