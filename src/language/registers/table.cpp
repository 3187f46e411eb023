// SPDX-License-Identifier: Apache-2.0
#include "registers/table.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <ranges>
#include <utility>

#include "contract/formats.hpp"

namespace registers {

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

std::string follow_member(std::string name,
                          const std::vector<std::shared_ptr<const Table>>& versions) {
    for (const auto& version : versions) {
        name = version->lineage.current_name(name);
        if (auto successor = version->lineage.find_successor(name); !successor.empty())
            name = std::move(successor);
    }
    return name;
}

}  // namespace

bool Table::is_closed() const {
    return std::ranges::contains(checks, Check::Purpose::closes_table, &Check::purpose);
}

const Column* Table::find(std::string_view column) const {
    const auto found = std::ranges::find(columns, column, &Column::name);
    return found == columns.end() ? nullptr : &*found;
}

const Column* Table::find_path(std::string_view path) const {
    return registers::find_path(columns, path);
}

const Column& Table::column(std::string_view path) const {
    static const Column kUndescribed;
    const auto* found = find_path(path);
    return found == nullptr ? kUndescribed : *found;
}

std::vector<std::string> Table::list_names(std::optional<Origin> origin) const {
    std::vector<std::string> names;
    for (const auto& one : columns)
        if (!origin || one.origin == origin) names.push_back(one.name);
    return names;
}

bool Table::has_column_of(Origin origin) const {
    return std::ranges::contains(columns, origin, &Column::origin);
}

std::vector<const Column*> Table::list_with_parts() const {
    std::vector<const Column*> all(columns.size());
    std::ranges::transform(columns, all.begin(), [](const Column& one) { return &one; });
    for (std::size_t next = 0; next < all.size(); ++next)
        for (const auto& part : all[next]->parts) all.push_back(&part);
    std::ranges::sort(all, {}, &Column::path);
    return all;
}

Table Table::with_derived() const {
    auto listed = *this;
    auto& all = listed.columns;
    for (const auto& one : derived) {
        if (!is_declared || one.name.empty() || listed.find_path(one.name) != nullptr) continue;
        const auto after = std::ranges::find(all, one.after, &Column::name);
        all.insert(after == all.end() ? all.begin() : after + 1, one);
    }
    return listed;
}

Json Table::present_form(const Json& stored) const {
    auto record = lineage.current_form(lineage.join(stored));
    for (const auto& converted : lineage.predecessors | std::views::keys)
        if (const Json* value = record.find(converted))
            record.set(converted, read_in_type(*value, type_of(converted)).value_or(*value));
    return record;
}

Lineage Table::trace_conversions(const std::vector<std::shared_ptr<const Table>>& versions) const {
    if (versions.empty()) return {};
    const auto& then = versions.front()->lineage;
    auto conversions = then;
    auto& earlier_names = conversions.predecessors;
    earlier_names.clear();
    const auto find_converted = [&](const std::string& member) -> const Column* {
        const auto present = follow_member(member, versions);
        return present == lineage.current_name(member) ? nullptr : find_path(present);
    };
    // During a conversion a column has two members, and the newer one counts.
    auto members = versions.front()->list_names();
    std::ranges::stable_partition(
        members, [&](const std::string& member) { return then.find_successor(member).empty(); });
    for (const auto& member : members)
        if (const auto* converted = find_converted(member))
            std::ranges::copy(then.list_all_names(member),
                              std::back_inserter(earlier_names[converted->path]));
    // A column that was added later shows its default, also after its type has changed.
    for (const auto& version : versions)
        for (const auto& [member, value] : version->lineage.defaults)
            if (const auto* converted = find_converted(member);
                converted != nullptr &&
                earlier_names.try_emplace(converted->path, std::vector{member}).second)
                conversions.defaults.emplace(member, value);
    return conversions;
}

Json Table::converted_form(const Json& stored, const Lineage& conversions) const {
    auto record = lineage.current_form(stored);
    const auto earlier = conversions.current_form(stored);
    for (const auto& [converted, names] : conversions.predecessors)
        for (const auto& old : names)
            if (const Json* value = earlier.find(old);
                value != nullptr && record.find(converted) == nullptr)
                record.set(converted, read_in_type(*value, type_of(converted)).value_or(*value));
    return record;
}

std::optional<Json> read_in_type(const Json& value, const ColumnType& type) {
    const auto written = value.string() != nullptr ? "" : base::write_json(value);
    const auto& text = value.string() != nullptr ? *value.string() : written;
    if (type.is(kDecimalType)) return respell_decimal(text, type.decimals);
    if (type.is(kDateType) && !contract::parse_date(text)) return std::nullopt;
    if (type.is(kInstantType) && !contract::parse_instant(text)) return std::nullopt;
    if (!type.is(kIntegerType) && !type.is(kBooleanType)) return value;
    auto parsed = base::parse_json(text).value_or(Json{});
    if (type.is(kIntegerType) ? parsed.integer() == nullptr : parsed.boolean() == nullptr)
        return std::nullopt;
    return parsed;
}

std::optional<std::string> make_record_key(const std::vector<std::string>& key_columns,
                                           const base::Json& members) {
    base::Json::Array parts;
    for (const auto& name : key_columns) {
        const base::Json* part = members.find(name);
        if (part == nullptr) return std::nullopt;
        parts.push_back(*part);
    }
    if (parts.size() != 1) return contract::key_of_parts(parts);
    return parts[0].string() != nullptr ? *parts[0].string() : base::write_json(parts[0]);
}

}  // namespace registers
