// SPDX-License-Identifier: Apache-2.0
// A table is closed before it is retired, so that nobody adds values while they are erased.
#pragma once
#include <algorithm>

#include "base/loose_json.hpp"

namespace registers {

/// No write passes a check with this condition, and no check prevents an erasure.
inline constexpr const char* kClosingCheck = "false";

/// `entry` describes a collection in the record of its contract.
inline bool is_closed_table(const base::Json& entry) {
    return std::ranges::count(base::loose::list_texts(entry, "checks"), kClosingCheck) > 0;
}

}  // namespace registers
