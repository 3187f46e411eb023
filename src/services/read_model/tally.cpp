// SPDX-License-Identifier: Apache-2.0
#include "read_model/tally.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "contract/formats.hpp"
#include "read_model/terms.hpp"
#include "registers/action.hpp"
#include "zones/zones.hpp"

namespace read_model {

using api::QueryRefusal;
using base::Json;
using registers::ColumnType;

namespace {

/// The order of the group whose records have no value.  It follows all others.
constexpr const char* kOrderOfEmpty = "9";
constexpr std::int64_t kUnitsMax = 999'999'999'999'999'999;

bool is_number(const ColumnType& type) {
    return type.is(registers::kIntegerType) || type.is(registers::kDecimalType);
}
bool is_time(const ColumnType& type) {
    return type.kind->format == contract::Format::Kind::instant;
}
bool is_on_calendar(const ColumnType& type) {
    return type.is(registers::kDateType) || is_time(type);
}

std::int64_t parse_digits(std::string_view digits) {
    std::int64_t number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return number;
}

/// Reverses registers::make_number_sort_key.
std::optional<std::int64_t> parse_units(std::string_view sort_key, int decimals) {
    static const auto kZero = registers::make_number_sort_key(0);
    static const auto kBias = parse_digits(std::string_view{kZero}.substr(1));
    if (sort_key.front() != kZero.front()) return std::nullopt;
    const auto floor = parse_digits(sort_key.substr(1, kZero.size() - 1)) - kBias;
    const auto fraction = sort_key.substr(kZero.size());
    const auto zeros = decimals - static_cast<int>(fraction.size());
    std::int64_t units = 0;
    if (zeros < 0 || __builtin_mul_overflow(floor, contract::power_of_ten(decimals), &units) ||
        units > kUnitsMax)
        return std::nullopt;
    return units + (parse_digits(fraction) * contract::power_of_ten(zeros));
}

/// Returns nullopt unless the value has this type.  A member without a type needs whole numbers.
std::optional<std::int64_t> read_measure(std::string_view sort_key, const ColumnType& type) {
    if (is_time(type)) return contract::parse_instant(sort_key.substr(1));
    if (type.is(registers::kDateType)) return contract::parse_date(sort_key.substr(1));
    return parse_units(sort_key, type.decimals);
}

/// Returns nullopt if the type cannot hold the value.
std::optional<Json> write_measure(std::int64_t value, const ColumnType& type) {
    if (is_time(type)) return contract::write_instant(value);
    if (type.is(registers::kDateType)) return contract::write_date(value);
    if (type.decimals > 0) return contract::write_decimal(value, type.decimals);
    if (value > base::kJsonIntegerMax || value < -base::kJsonIntegerMax) return std::nullopt;
    return Json{value};
}

QueryRefusal refuse_values(const std::string& member, const char* wanted) {
    return {fmt::format("`{}` has values that are not {}.", member, wanted)};
}
QueryRefusal refuse_total(const std::string& member) {
    return refuse_values(member, "numbers, dates or times of one type, so it has no totals");
}
QueryRefusal refuse_grouping(const api::Grouping& group) {
    return refuse_values(group.member, group.period == api::Grouping::Period::none
                                           ? "single values, so it cannot make groups"
                                           : "dates or times, so it has no months or years");
}

}  // namespace

std::vector<std::string> list_amounts(const registers::Table& description) {
    std::vector<std::string> names;
    for (const auto& column : description.columns)
        if (is_number(column.type) && column.name != registers::kRevisionArgument && !column.is_key)
            names.push_back(column.name);
    return names;
}

int count_mean_decimals(const ColumnType& type) { return std::max(type.decimals, 2); }

std::optional<Json> restore_value(std::string_view sort_key, const ColumnType& type) {
    if (type.is(registers::kTextType)) return restore_text(sort_key);
    if (type.is(registers::kBooleanType) && sort_key.starts_with('3'))
        return Json{sort_key == "3true"};
    if (!is_number(type) && !is_on_calendar(type)) return std::nullopt;
    const auto measure = read_measure(sort_key, type);
    return measure ? write_measure(*measure, type) : std::nullopt;
}

void Tally::Sum::add(const Sum& other) {
    total += other.total;
    count += other.count;
    lacking += other.lacking;
    missing += other.missing;
    erased += other.erased;
    min = std::min(min, other.min);
    max = std::max(max, other.max);
}

Tally::Tally(const api::TotalsQuery& query, const registers::Table& description) : query_{query} {
    if (query.of.size() > api::kTotalledMembersMax)
        throw QueryRefusal{fmt::format("The totals have {} members; the limit is {}.",
                                       query.of.size(), api::kTotalledMembersMax)};
    for (const auto& member : query.of) {
        const auto& type = types_.emplace_back(description.type_of(member));
        if (!is_number(type) && !is_on_calendar(type) && !type.is(registers::kAnyType))
            throw refuse_total(member);
    }
    if (!query.group) return;
    const auto& type = grouped_type_ = description.type_of(query.group->member);
    if (type.is(registers::kListType) || type.is(registers::kObjectType) ||
        (query.group->period != api::Grouping::Period::none && !is_on_calendar(type)))
        throw refuse_grouping(*query.group);
}

std::uint32_t Tally::add_records(SortKey value, std::int64_t example, std::int64_t count) {
    const auto sort_key = query_.group ? value.value_or(kOrderOfEmpty) : kOrderOfEmpty;
    if (sort_key != last_key_) {
        last_group_ = find_group(sort_key, example);
        last_key_ = sort_key;
    }
    groups_[last_group_].count += count;
    if (!value) groups_[last_group_].lacking += count;
    return last_group_;
}

std::uint32_t Tally::add_marked_record(registers::Cause cause, std::int64_t example) {
    if (registers::is_only_unread(cause)) return add_records(std::nullopt, example);
    add_ungrouped(1, cause == registers::Cause::erased ? 1 : 0);
    return add_records(sort_key_of(nullptr), example);
}

std::uint32_t Tally::find_group(std::string_view sort_key, std::int64_t example) {
    const auto [found, is_new] =
        numbers_.try_emplace(find_order(sort_key), static_cast<std::uint32_t>(groups_.size()));
    if (numbers_.size() > api::kGroupsMax)
        throw QueryRefusal{fmt::format("`{}` makes more than {} groups. Add a filter, or group by "
                                       "something else.",
                                       query_.group->member, api::kGroupsMax),
                           api::kTooManyGroups};
    if (is_new) groups_.push_back({found->first, example, std::vector<Sum>(types_.size())});
    return found->second;
}

text::TimeZone Tally::find_zone(const api::TotalsQuery& query) {
    if (auto zone = zones::find(query.time_zone)) return zone;
    if (query.time_zone.empty() || query.is_zone_of_contract)
        return [seconds = query.zone.minutes * 60](std::int64_t /*instant*/) { return seconds; };
    throw api::QueryRefusal{
        "The time zone must be a name such as Europe/Berlin, UTC, or an offset such as +01:00."};
}

/// A group has the records that one filter finds: `empty`, `where`, or a range of dates.
std::string Tally::find_order(std::string_view sort_key) const {
    static const auto kEmptyText = sort_keys_of_empty().front().first;
    if (is_missing(sort_key) || sort_key == kEmptyText) return kOrderOfEmpty;
    const auto& group = query_.group.value();
    if (sort_key == kContainerSortKey) throw refuse_grouping(group);
    // Two forms of a text can be the keys of different records.
    if (group.period == api::Grouping::Period::none)
        return std::string{grouped_type_.target.empty() ? cut_to_normal_form(sort_key) : sort_key};
    const auto moment = read_measure(sort_key, grouped_type_);
    if (!moment) throw refuse_grouping(group);
    const std::size_t length = group.period == api::Grouping::Period::month ? 7 : 4;
    // The zone can move a time out of the years 1 to 9999.
    const auto day =
        is_time(grouped_type_)
            ? contract::write_date(lang::UtcOffset{}.day_of({*moment + zone_(*moment)}))
            : std::nullopt;
    return sort_key.front() + std::string{(day ? *day : sort_key.substr(1)).substr(0, length)};
}

void Tally::add_value(std::uint32_t group, std::size_t member, SortKey value) {
    auto& sum = groups_[group].sums[member];
    if (!value) ++sum.lacking;
    if (!value || is_missing(*value)) return;
    const auto number = read_measure(*value, types_[member]);
    if (!number) throw refuse_total(query_.of[member]);
    sum.add({*number, 1, 0, *number, *number});
}

void Tally::add_mark(std::uint32_t group, std::size_t member, registers::Cause cause) {
    if (registers::is_only_unread(cause))
        ++groups_[group].sums[member].lacking;
    else
        add_missing(group, member, cause == registers::Cause::erased);
}

api::MemberTotals Tally::write_sum(const Sum& sum, std::size_t member) const {
    const auto& type = types_[member];
    const auto require = [&](std::optional<Json> value) {
        if (value) return std::move(*value);
        throw QueryRefusal{
            fmt::format("The total of `{}` is too large. A decimal has at most 18 digits, and a "
                        "whole number is less than 2^53. Add a filter.",
                        query_.of[member]),
            api::kTotalOverflow};
    };
    api::MemberTotals totals{
        .count = sum.count, .lacking = sum.lacking, .missing = sum.missing, .erased = sum.erased};
    if (sum.count > 0) {
        totals.min = require(write_measure(sum.min, type));
        totals.max = require(write_measure(sum.max, type));
    }
    if (is_on_calendar(type)) return totals;
    const auto total =
        static_cast<std::int64_t>(std::clamp<Wide>(sum.total, -kUnitsMax - 1, kUnitsMax + 1));
    totals.sum = require(write_measure(total, type));
    if (sum.count == 0) return totals;
    const auto decimals = count_mean_decimals(type);
    const auto mean =
        contract::scale_rounded(total, contract::power_of_ten(decimals - type.decimals), sum.count);
    totals.mean = require(contract::write_decimal(mean.value_or(kUnitsMax + 1), decimals));
    return totals;
}

api::GroupTotals Tally::write_group(const Group& group) const {
    api::GroupTotals totals{.count = group.count, .lacking = group.lacking};
    for (std::size_t member = 0; member < types_.size(); ++member)
        totals.members.push_back(write_sum(group.sums[member], member));
    return totals;
}

api::Totals Tally::finish(
    const std::function<void(std::int64_t example, api::GroupTotals&)>& describe) const {
    api::Totals totals;
    Group all{{}, 0, std::vector<Sum>(types_.size())};
    for (const auto& [order, number] : numbers_) {
        const auto& group = groups_[number];
        all.count += group.count;
        all.lacking += group.lacking;
        for (std::size_t member = 0; member < types_.size(); ++member)
            all.sums[member].add(group.sums[member]);
        if (!query_.group) continue;
        auto& written = totals.groups.emplace_back(write_group(group));
        if (order == kOrderOfEmpty) {
            written.missing = ungrouped_;
            written.erased = ungrouped_erased_;
        } else if (query_.group->period == api::Grouping::Period::none) {
            describe(group.example, written);
        } else {
            written.value = order.substr(1);
        }
    }
    totals.all = write_group(all);
    totals.all.missing = ungrouped_;
    return totals;
}

}  // namespace read_model
