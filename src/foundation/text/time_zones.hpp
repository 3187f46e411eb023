// SPDX-License-Identifier: Apache-2.0
// Time zones, for reading what people write.  The module `zones` finds their present rules.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace text {

/// Returns the seconds by which local time is ahead of UTC at an instant.  All times are seconds
/// since 1970.
using TimeZone = std::function<std::int64_t(std::int64_t instant)>;

/// Whether it is `UTC`, or looks like `Europe/Berlin`.  An abbreviation is no name, because it can
/// mean several zones: ICU's BST is Bangladesh, and its CST is Chicago.
bool has_form_of_zone_name(std::string_view name);

/// Takes a name, `+01:00` or `UTC+01:00`.  The result is empty if ICU does not know the zone.
/// Debian never updates ICU's rules, so use zones::find for a name that a user has given.
TimeZone find_icu_zone(std::string_view name);

std::vector<std::string> list_icu_zones();

/// Returns all names that ICU has for the zone with this name.
std::vector<std::string> list_icu_aliases(std::string_view name);

/// Returns the instants at which the clocks of the zone show this time, the earlier one first.
/// There is none while the clocks are put forward, and there are two while they are put back.
std::vector<std::int64_t> list_instants(const TimeZone& zone, std::int64_t local_time);

}  // namespace text
