// SPDX-License-Identifier: Apache-2.0
// A cell of a workbook has no time zone, so an exported time stays a text.
#include "registers/types/instant.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "lang/utc_offset.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

// The positions in 2027-03-01T09:30:00.5+01:00.
constexpr std::size_t kTimeSeparatorAt = 10;
constexpr std::size_t kTimeSecondAt = 17;
constexpr std::size_t kTimeFractionAt = 19;

/// Takes `Z` or an offset such as `+01:00`, and returns the seconds that it is ahead of UTC.
std::optional<std::int64_t> parse_time_offset(const std::string& text) {
    if (text == "Z" || text == "z") return 0;
    if (!text.starts_with('+') && !text.starts_with('-')) return std::nullopt;
    const auto seconds = contract::parse_instant("1970-01-01T" + text.substr(1) + ":00Z");
    return seconds && text.starts_with('-') ? std::optional{-*seconds} : seconds;
}

Json read_instant(const std::string& text, const ColumnType& /*type*/) {
    const auto seconds = parse_rfc3339(text);
    return seconds ? contract::write_instant(*seconds).value() : text;
}

std::optional<std::string> make_instant_sort_key(const std::string& text) {
    if (contract::parse_instant(text)) return '5' + text;  // as each stored value is
    const auto seconds = parse_queried_time(text);
    return seconds ? std::optional{'5' + contract::write_instant(*seconds).value()} : std::nullopt;
}

SqlType make_timestamp_type(const ColumnType& type) {
    auto day = kDateType.make_sql_type(type).pattern;
    day.pop_back();  // the `$`
    return {"timestamptz", day + "T([01][0-9]|2[0-3])(:[0-5][0-9]){2}Z$"};
}

}  // namespace

std::optional<std::int64_t> parse_rfc3339(std::string text) {
    if (text.size() <= kTimeFractionAt) return std::nullopt;
    auto offset_at = kTimeFractionAt;
    if (text[kTimeFractionAt] == '.') {
        offset_at = std::min(text.find_first_not_of("0123456789", offset_at + 1), text.size());
        if (offset_at == kTimeFractionAt + 1) return std::nullopt;
    }
    const auto offset = parse_time_offset(text.substr(offset_at));
    text.resize(kTimeFractionAt);
    if (char& separator = text[kTimeSeparatorAt]; separator == 't' || separator == ' ')
        separator = 'T';
    if (text.ends_with("60")) text = text.substr(0, kTimeSecondAt) + "59";
    const auto local = contract::parse_instant(text + 'Z');
    if (!local || !offset || !contract::write_instant(*local - *offset)) return std::nullopt;
    return *local - *offset;
}

std::optional<std::int64_t> parse_queried_time(std::string text) {
    if (const auto at = text.find(' ', kTimeFractionAt); at != std::string::npos) text[at] = '+';
    return parse_rfc3339(std::move(text));
}

std::optional<TimeSpan> parse_queried_span(const std::string& text, const text::TimeZone& zone) {
    constexpr auto kMinuteEnd = kTimeSecondAt - 1;
    const bool is_day = text.size() == kTimeSeparatorAt;
    if (!is_day && text.size() < kMinuteEnd) return std::nullopt;
    const bool has_seconds = text.size() > kMinuteEnd && text[kMinuteEnd] == ':';
    const auto start = is_day ? text + "T00:00:00"
                              : std::string{text}.insert(kMinuteEnd, has_seconds ? "" : ":00");
    const std::int64_t rest = is_day ? contract::kSecondsPerDay - 1 : has_seconds ? 0 : 59;
    if (const auto first = parse_queried_time(start)) return TimeSpan{*first, *first + rest};
    const auto local = parse_local_time(start);
    if (!local || !zone)
        return local.transform([rest](auto at) { return TimeSpan{at, at + rest}; });
    // The clocks can skip a time, or show it twice.
    const auto starts = text::list_instants(zone, *local);
    const auto ends = text::list_instants(zone, *local + rest);
    return TimeSpan{starts.empty() ? *local - zone(*local - contract::kSecondsPerDay)
                                   : starts.front(),
                    ends.empty() ? *local + rest - zone(*local + contract::kSecondsPerDay)
                    : is_day     ? ends.back()
                                 : ends.front()};
}

std::optional<std::int64_t> parse_local_time(std::string text) {
    if (text.size() == kTimeSecondAt - 1) text += ":00";
    return text.size() == kTimeFractionAt ? parse_rfc3339(text + 'Z') : std::nullopt;
}

std::string write_in_zone(const std::string& stored, const text::TimeZone& zone) {
    const auto seconds = zone ? contract::parse_instant(stored) : std::nullopt;
    if (!seconds) return stored;
    const auto offset = zone(*seconds);
    auto local = contract::write_instant(*seconds + offset);
    if (!local || offset % 60 != 0) return stored;  // The solar times of old had seconds.
    (*local)[kTimeSeparatorAt] = ' ';
    return local->substr(0, kTimeFractionAt) + lang::UtcOffset{offset / 60}.write();
}

// A cell of a workbook has no time zone, so this type has no cell format, and a time stays a text.
constinit const ValueType kInstantType{
    .json_type = "string",
    .format = contract::Format::Kind::instant,
    .describe = [](const Json&) -> std::string { return "a time as YYYY-MM-DDTHH:MM:SSZ"; },
    .write_source = [](const Json&) -> std::string { return "time"; },
    .make_example = [](const Json&) -> Json { return "2027-03-01T09:30:00Z"; },
    .read = read_instant,
    .is_comparable =
        [](const std::string& text) { return parse_queried_span(text, {}).has_value(); },
    .noun = "a time",
    .advice = "Write it as 2027-01-25, 2027-01-25T09:30, or 2027-01-25T10:30:00+01:00.",
    .make_sort_key = make_instant_sort_key,
    .make_sql_type = make_timestamp_type,
    .library_alias = "TimeText"};

}  // namespace registers
