// SPDX-License-Identifier: Apache-2.0
// The rules of time zones, from the database of ICU.  They are for reading what people write.
#pragma once
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace text {

/// Returns the seconds by which local time is ahead of UTC at an instant.  All times are seconds
/// since 1970.
using TimeZone = std::function<std::int64_t(std::int64_t instant)>;

/// Takes `Europe/Berlin`, `UTC`, `+01:00` or `UTC+01:00`.  The result is empty for other names.
TimeZone find_time_zone(std::string_view name);

/// Returns the instants at which the clocks of the zone show this time, the earlier one first.
/// There is none while the clocks are put forward, and there are two while they are put back.
std::vector<std::int64_t> list_instants(const TimeZone& zone, std::int64_t local_time);

}  // namespace text
