// SPDX-License-Identifier: Apache-2.0
// Beside the fixed `utc_offset` of its days, a contract can name the zone in which people type and
// read its times:
//
//     labels "x-zone" { visits: "Europe/Berlin"; }
//
// It is the label of any one table in a language for private use, as colours are.  So the compilers
// of earlier releases make the same contract of the source, and no code depends on the zone.
#pragma once
#include <string_view>

#include "text/time_zones.hpp"

namespace registers {

inline constexpr const char* kZoneLanguage = "x-zone";

/// Whether it is `UTC`, or a name such as `Europe/Berlin` that this program knows.
inline bool is_zone_name(std::string_view name) {
    return (name == "UTC" || name.contains('/')) && text::find_time_zone(name);
}

}  // namespace registers
