// SPDX-License-Identifier: Apache-2.0
// Beside the fixed `utc_offset` of its days, a contract can name the zone in which people type and
// read its times:
//
//     labels "x-zone" { visits: "Europe/Berlin"; }
//
// It is the label of any one table in a language for private use, as colours are.  So the compilers
// of earlier releases make the same contract of the source, and no code depends on the zone.
#pragma once
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace registers {

inline constexpr const char* kZoneLanguage = "x-zone";

/// Whether it is `UTC`, or a name such as `Europe/Berlin` that this program knows.
bool is_zone_name(std::string_view name);
/// `contract` is the payload of its token, or its record.  The result is empty unless it names a
/// known zone.
std::string read_time_zone(const base::Json& contract);
/// Returns the zone of the contract that declares a collection.  `contracts` has their records.
std::string find_time_zone(const base::Json::Array& contracts, const std::string& collection);

}  // namespace registers
