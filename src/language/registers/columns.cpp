// SPDX-License-Identifier: Apache-2.0
#include "registers/columns.hpp"

#include <algorithm>
#include <cstddef>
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

}  // namespace

Columns::Columns(const Json& entry) {
    const auto append = [&](std::vector<std::string>& names, const char* part,
                            const std::string& member) {
        for (auto& name : loose::list_texts(loose::part_or_null(entry, {part, member})))
            names.push_back(std::move(name));
    };
    // Before generation 4 of the compiler, only `replaced` links two members.
    for (const auto& [member, successor] : loose::members_or_none(entry, "replaced")) {
        if (successor.string() == nullptr) continue;
        replaced_[*successor.string()] = member;
        auto& earlier = columns_[*successor.string()].earlier;
        earlier.push_back(member);
        append(earlier, "was", member);
    }
    for (const auto& member : loose::members_or_none(entry, "predecessors"))
        append(columns_[member.name].earlier, "predecessors", member.name);
    const auto removed = loose::list_texts(entry, "removed");
    std::set<std::string> superseded;
    for (auto& [member, column] : columns_) {
        column.is_removed = std::ranges::count(removed, member) > 0;
        append(column.all, "was", member);
        column.all.push_back(member);
        column.all.insert(column.all.end(), column.earlier.begin(), column.earlier.end());
        superseded.insert(column.earlier.begin(), column.earlier.end());
    }
    for (const auto& member : superseded) columns_.erase(member);
}

std::string Columns::Column::find_stored_name(const Json& record) const {
    for (const auto& name : all)
        if (record.find(name) != nullptr) return name;
    return {};
}

std::vector<std::string> Columns::earlier_names(const std::string& member) const {
    return columns_.contains(member) ? columns_.at(member).earlier : std::vector<std::string>{};
}

std::string Columns::present_name(const std::string& stored) const {
    for (const auto& [member, column] : columns_)
        if (std::ranges::count(column.all, stored) > 0) return member;
    return stored;
}

std::string Columns::find_replaced(const std::string& member) const {
    return replaced_.contains(member) ? replaced_.at(member) : "";
}

Json Columns::join(Json record) const {
    for (const auto& [member, column] : columns_) {
        const auto stored = column.find_stored_name(record);
        if (stored.empty()) continue;
        auto value = *record.find(stored);
        for (const auto& name : column.all) record.erase(name);
        record.set(member, std::move(value));
    }
    return record;
}

Json Columns::join_change(Json change) const {
    if (columns_.empty()) return change;
    const auto listed = loose::list_texts(change, "changed");
    std::set<std::string> changed{listed.begin(), listed.end()};
    Json::Array converted;
    for (const auto& [member, column] : columns_) {
        const auto from = column.find_stored_name(loose::member_or_null(change, "before"));
        const auto to = column.find_stored_name(loose::member_or_null(change, "after"));
        const bool has_changed = from != to || changed.contains(to);
        for (const auto& name : column.all) changed.erase(name);
        if (has_changed) changed.insert(member);
        if (!column.is_removed && !to.empty() && std::ranges::count(column.earlier, from) > 0 &&
            std::ranges::count(column.earlier, to) == 0)
            converted.emplace_back(member);
    }
    change.set("changed", Json::Array(changed.begin(), changed.end()));
    change.set("converted", std::move(converted));
    for (const char* side : {"before", "after"})
        if (const Json* record = change.find(side)) change.set(side, join(*record));
    std::set<std::string> erased;
    for (const auto& name : loose::list_texts(change, "erased")) erased.insert(present_name(name));
    if (!erased.empty()) change.set("erased", Json::Array(erased.begin(), erased.end()));
    return change;
}

std::optional<Json> read_in_type(const Json& value, const MemberType& type) {
    const auto text = value.string() != nullptr ? *value.string() : base::write_json(value);
    if (type.is(kDecimalType)) return respell_decimal(text, type.decimals);
    if (type.is(kDateType) && !contract::parse_date(text)) return std::nullopt;
    if (!type.is(kIntegerType) && !type.is(kBooleanType)) return value;
    auto parsed = base::parse_json(text).value_or(Json{});
    if (type.is(kIntegerType) ? parsed.integer() == nullptr : parsed.boolean() == nullptr)
        return std::nullopt;
    return parsed;
}

}  // namespace registers
