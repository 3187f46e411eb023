// SPDX-License-Identifier: Apache-2.0
// Waits that are measured with the time of day.  Somebody may correct a clock that was hours ahead.
// That ends these waits, instead of prolonging them by those hours.
#pragma once
#include <cstdint>
#include <cstdlib>

#include "base/id.hpp"

namespace base {

/// Returns for how many seconds something has lasted that began at `since`.
inline std::int64_t seconds_since(Time since, Time now) {
    return std::abs(now.seconds - since.seconds);
}

/// Returns true while a wait of at most `seconds_max` lasts.
inline bool is_waiting_until(Time end, std::int64_t seconds_max, Time now) {
    return now < end && end.seconds - now.seconds <= seconds_max;
}

}  // namespace base
