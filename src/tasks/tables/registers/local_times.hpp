// SPDX-License-Identifier: Apache-2.0
// Reads times as people write them: 25.01.2027 14:30, 1/25/27 2:30 PM, 2027-01-25T14:30:00+01:00.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "text/time_zones.hpp"

namespace tables {

struct LocalTime {
    std::string date;                         // as it is written, for DateColumn
    std::int64_t seconds = 0;                 // since midnight
    std::optional<std::int64_t> offset = {};  // seconds ahead of UTC, if the text has them
};

/// Returns nothing unless the text ends with a time of day that exists.  Fractions of a second must
/// be 0.  The date is not checked.
std::optional<LocalTime> split_local_time(std::string_view cell);

/// The zone that this machine is set to.
text::TimeZone find_machine_zone();

}  // namespace tables
