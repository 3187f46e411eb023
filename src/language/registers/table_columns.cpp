// SPDX-License-Identifier: Apache-2.0
// The functions of Table that follow a column through its members and types.
#include "registers/table.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/formats.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

std::optional<Json> respell_decimal(const std::string& text, int decimals) {
    const auto mark = text.find_first_of(".,");
    auto fraction = mark == std::string::npos ? "" : text.substr(mark + 1);
    const bool may_be_thousands = fraction.size() == 3 && text[mark] == ',';
    if (may_be_thousands || std::cmp_greater(fraction.size(), decimals)) return std::nullopt;
    fraction.resize(static_cast<std::size_t>(decimals), '0');
    const auto spelt = text.substr(0, mark) + '.' + fraction;
    if (!contract::parse_decimal(spelt, decimals)) return std::nullopt;
    return Json{spelt};
}

/// The first one in a record counts.
std::vector<std::string> list_column_names(const Table& table, const std::string& column) {
    auto names = table.stored_names(column);
    std::ranges::copy(table.list_predecessors(column), std::back_inserter(names));
    return names;
}

/// Returns the columns that have had another name or type.
std::set<std::string> list_changed_columns(const Table& table) {
    std::set<std::string> columns;
    for (const auto* names : {&table.predecessors, &table.former_names})
        for (const auto& member : *names | std::views::keys)
            columns.insert(table.find_column(member));
    return columns;
}

/// Returns an empty text if the record has none of the names.
std::string find_stored_name(const std::vector<std::string>& names, const Json& record) {
    for (const auto& name : names)
        if (record.find(name) != nullptr) return name;
    return {};
}

void keep_newest_member(Json& record, const std::vector<std::string>& names,
                        const std::string& shown_name) {
    const auto stored = find_stored_name(names, record);
    if (stored.empty()) return;
    auto value = *record.find(stored);
    for (const auto& name : names) record.erase(name);
    record.set(shown_name, std::move(value));
}

}  // namespace

std::string Table::find_column(const std::string& stored) const {
    for (const auto& [column, names] : predecessors)
        if (std::ranges::count(names, stored) > 0) return column;
    return current_name(stored);
}

std::vector<std::string> Table::list_predecessors(const std::string& column) const {
    return predecessors.contains(column) ? predecessors.at(column) : std::vector<std::string>{};
}

std::string Table::find_replaced(const std::string& column) const {
    return replaced.contains(column) ? replaced.at(column) : "";
}

Json Table::join(Json record) const {
    for (const auto& column : list_changed_columns(*this))
        keep_newest_member(record, list_column_names(*this, column), column);
    return record;
}

Json Table::present_form(const Json& stored) const {
    auto record = current_form(join(stored));
    for (const auto& column : predecessors | std::views::keys)
        if (const Json* value = record.find(column))
            record.set(column, read_in_type(*value, type_of(column)).value_or(*value));
    return record;
}

Json Table::join_change(Json change) const {
    if (predecessors.empty() && former_names.empty()) return change;
    const auto listed = loose::list_texts(change, "changed");
    std::set<std::string> changed{listed.begin(), listed.end()};
    Json::Array converted;
    for (const auto& column : list_changed_columns(*this)) {
        const auto earlier = list_predecessors(column);
        const auto names = list_column_names(*this, column);
        const auto from = find_stored_name(names, loose::member_or_null(change, "before"));
        const auto to = find_stored_name(names, loose::member_or_null(change, "after"));
        // A column that was only renamed keeps the name that it had after this change.
        const auto shown_name = earlier.empty() ? to : column;
        if (earlier.empty() && (from == to || from.empty() || to.empty())) continue;
        const bool has_changed = changed.contains(to) ||
                                 (changed.contains(from) && current_name(from) != current_name(to));
        for (const auto& name : names) changed.erase(name);
        if (has_changed) changed.insert(shown_name);
        for (const char* side : {"before", "after"})
            if (const Json* stored = change.find(side)) {
                auto record = *stored;
                keep_newest_member(record, names, shown_name);
                change.set(side, std::move(record));
            }
        if (has_changed && std::ranges::count(removed, column) == 0 && !to.empty() &&
            std::ranges::count(earlier, from) > 0 && std::ranges::count(earlier, to) == 0)
            converted.emplace_back(column);
    }
    change.set("changed", Json::Array(changed.begin(), changed.end()));
    change.set("converted", std::move(converted));
    if (predecessors.empty()) return change;
    std::set<std::string> erased;
    for (const auto& name : loose::list_texts(change, "erased")) erased.insert(find_column(name));
    if (!erased.empty()) change.set("erased", Json::Array(erased.begin(), erased.end()));
    return change;
}

std::optional<Json> read_in_type(const Json& value, const MemberType& type) {
    const auto text = value.string() != nullptr ? *value.string() : base::write_json(value);
    if (type.is(kDecimalType)) return respell_decimal(text, type.decimals);
    if (type.is(kDateType) && !contract::parse_date(text)) return std::nullopt;
    if (type.is(kInstantType) && !contract::parse_instant(text)) return std::nullopt;
    if (!type.is(kIntegerType) && !type.is(kBooleanType)) return value;
    auto parsed = base::parse_json(text).value_or(Json{});
    if (type.is(kIntegerType) ? parsed.integer() == nullptr : parsed.boolean() == nullptr)
        return std::nullopt;
    return parsed;
}

}  // namespace registers
