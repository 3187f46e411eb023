// SPDX-License-Identifier: Apache-2.0
// Beside the fixed `utc_offset` of its days, a contract can name the zone in which people type and
// read its times:
//
//     labels "x-zone" { visits: "Europe/Berlin"; }
//
// It is the label of any one table in a language for private use, as colours are.  So it needs no
// generation of the compiler of its own, and no code depends on the zone.
// Machines know different names, and on one that lacks the name, it has no effect.
#pragma once

namespace registers {

inline constexpr const char* kZoneLanguage = "x-zone";

}  // namespace registers
