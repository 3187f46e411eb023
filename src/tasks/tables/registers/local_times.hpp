// SPDX-License-Identifier: Apache-2.0
// Reads times as people write them: 25.01.2027 14:30, 1/25/27 2:30 PM, 2027-01-25T14:30:00+01:00.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "text/time_zones.hpp"
#include "text/written_times.hpp"

namespace tables {

using text::LocalTime;
using text::respell_time_of_day;
using text::split_local_time;
using text::TimeFault;

/// The zone that this machine is set to.
text::TimeZone find_machine_zone();
/// Returns its name, such as Europe/Berlin.  Without one, the result is no name of a zone.
std::string name_machine_zone();

}  // namespace tables
