// SPDX-License-Identifier: Apache-2.0
#include "registers/cell_history.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

std::size_t count_column_digests(const Table& table, const Json& record,
                                 const std::string& column) {
    std::size_t count = 0;
    for (const auto& [name, value] : loose::members_or_none(record))
        if (table.lineage.find_column(name) == column) count += count_digests(value);
    return count;
}

/// Otherwise `[]` is an ordinary list, or a part of one.
bool may_have_been_private(const Table& table, const std::string& name) {
    const auto column = table.lineage.find_column(name);
    return table.lineage.predecessors.contains(column) || table.column(column).has_private_part();
}

}  // namespace

void for_each_digest(const Json& value, const std::function<void(const std::string&)>& visit) {
    if (const auto* digest = contract::digest_in(value)) return visit(*digest);
    for (const Json& item : loose::items_or_none(value)) for_each_digest(item, visit);
    for (const auto& member : loose::members_or_none(value)) for_each_digest(member.value, visit);
}

std::size_t count_digests(const Json& value) {
    std::size_t count = 0;
    for_each_digest(value, [&count](const std::string&) { ++count; });
    return count;
}

bool is_cleared(const Json& value) { return value.array() != nullptr && value.array()->empty(); }

bool is_removed_value(const Json& value, const ColumnType& type) {
    return is_cleared(value) && !type.is(kListType) && !type.is(kAnyType);
}

bool has_gap(const Json* value) {
    if (value == nullptr || is_cleared(*value)) return true;
    return std::ranges::any_of(loose::items_or_none(*value),
                               [](const Json& item) { return has_gap(&item); }) ||
           std::ranges::any_of(loose::members_or_none(*value),
                               [](const base::JsonMember& one) { return has_gap(&one.value); });
}

bool is_correction(const Table& table, const std::vector<std::string>& actions) {
    return !actions.empty() &&
           std::ranges::count(actions, "update_" + table.singular) == std::ssize(actions);
}

ErasedNames follow_write(const Table& table, ErasedNames erased, const Json& before,
                         const Json& after, const std::function<bool()>& was_corrected) {
    if (after.is_null()) return {};
    const auto joined = table.lineage.join(after);
    const auto is_whole = [&](const std::string& name) {
        return !has_gap(joined.find(table.lineage.find_column(name)));
    };
    std::erase_if(erased, is_whole);
    ErasedNames lost;
    for (const auto& [name, value] : loose::members_or_none(before)) {
        if (is_whole(name) || count_digests(value) == 0) continue;
        const auto column = table.lineage.find_column(name);
        // Each write drops the members that the contract has removed.
        if (joined.find(column) == nullptr && table.lineage.is_removed(name)) continue;
        if (count_column_digests(table, after, column) <
            count_column_digests(table, before, column))
            lost.insert(name);
    }
    if (!lost.empty() && !was_corrected()) erased.merge(lost);
    return erased;
}

ErasedNames assume_erased(const Table& table, const Json& record) {
    ErasedNames erased;
    const auto joined = table.lineage.join(record);
    for (const auto& [name, value] : loose::members_or_none(joined))
        if (has_gap(&value) && may_have_been_private(table, name)) erased.insert(name);
    return erased;
}

bool names_column(const Table& table, const ErasedNames& erased, const std::string& column) {
    return std::ranges::any_of(erased, [&](const std::string& name) {
        return table.lineage.current_name(name) == column ||
               table.lineage.find_column(name) == column;
    });
}

std::optional<Cause> resolve_cell(const Table& table, const Json& record, const ErasedNames& erased,
                                  const std::string& column) {
    const Json* value = record.find(column);
    if (names_column(table, erased, column) && has_gap(value)) return Cause::erased;
    if (value != nullptr || !table.lineage.replaced.contains(column)) return std::nullopt;
    const Json* old = record.find(table.lineage.replaced.at(column));
    return old != nullptr && !is_cleared(*old) ? std::optional{Cause::not_converted} : std::nullopt;
}

CellStates CellStates::of_version(const Table& table, const Json& stored,
                                  const ErasedNames& erased) {
    CellStates states;
    for (const auto& [name, value] : loose::members_or_none(stored)) {
        if (!has_gap(&value)) continue;
        states.has_gaps = true;
        if (names_column(table, erased, table.lineage.find_column(name)))
            states.missing[name] = Cause::erased;
        else if (is_cleared(value) && may_have_been_private(table, name))
            states.emptied.insert(name);
    }
    if (erased.empty()) return states;
    const auto joined = table.lineage.join(stored);
    for (const auto& name : erased)
        if (const auto column = table.lineage.find_column(name);
            joined.find(column) == nullptr && table.find(column) != nullptr)
            states.missing[column] = Cause::erased;
    return states;
}

CellStates CellStates::of_record(const Table& table, const Json& record,
                                 const ErasedNames& erased) {
    auto states = of_version(table, record, erased);
    for (const auto& column : table.lineage.replaced | std::views::keys)
        if (const auto cause = resolve_cell(table, record, erased, column))
            states.missing[column] = *cause;
    return states;
}

CellStates CellStates::read(const Json& item) {
    CellStates states{.has_gaps = item.find("missing") != nullptr};
    for (const auto& [column, name] : loose::members_or_none(item, "missing"))
        if (const auto cause = parse_cause(name.string() != nullptr ? *name.string() : ""))
            states.missing[column] = *cause;
    for (auto& name : loose::list_texts(item, "emptied")) states.emptied.insert(std::move(name));
    return states;
}

void CellStates::write(Json& item) const {
    auto causes = Json::object();
    for (const auto& [column, cause] : missing) causes.set(column, std::string{name_cause(cause)});
    if (has_gaps || !missing.empty()) item.set("missing", std::move(causes));
    if (!emptied.empty()) item.set("emptied", Json::Array(emptied.begin(), emptied.end()));
}

}  // namespace registers
