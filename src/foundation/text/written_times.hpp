// SPDX-License-Identifier: Apache-2.0
// Reads times as people write them: 25.01.2027 14:30, 1/25/27 2:30 PM, 2027-01-25T14:30:00+01:00.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

namespace text {

struct LocalTime {
    std::string date;                         // as it is written
    std::int64_t seconds = 0;                 // since midnight
    std::optional<std::int64_t> offset = {};  // seconds ahead of UTC, if the text has them
    bool may_be_range = false;                // `14:30-05:00` could also end on the next day
};

enum class TimeFault : std::uint8_t {
    no_time,
    fraction,  // of a second, other than 0
    range,     // `9:00-11:00`, whose end could pass for an offset
};

/// Returns the text with ASCII digits, and the time after a date as `14:30` or `2:30 pm`.  It can
/// have been `à 14h30`, `14.30 Uhr` or `2:30 p.m.`.
std::string respell_time_of_day(std::string_view cell);

/// The text must end with a time of day that exists.  The date is not checked.
std::expected<LocalTime, TimeFault> split_local_time(std::string_view cell);

}  // namespace text
