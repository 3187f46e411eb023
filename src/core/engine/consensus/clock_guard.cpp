// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/clock_guard.hpp"

#include <algorithm>
#include <utility>

namespace engine {

base::Time ClockGuard::update(base::Time clock, std::int64_t uptime, base::Time attested) {
    const auto passed = uptime - std::exchange(uptime_, uptime).value_or(uptime);
    const base::Time expected{trusted_.value_or(attested).seconds + passed};
    const auto limit =
        std::max(expected, attested).seconds + (is_starting_ ? kOffSecondsMax : kJumpSecondsMax);
    if (!std::exchange(is_confirmed_, false) && clock.seconds > limit) {
        trusted_ = expected;
        jump_ = clock.seconds - expected.seconds;
        return expected;
    }
    trusted_ = std::max(expected, clock);
    is_starting_ = false;
    jump_ = 0;
    return clock;
}

void ClockGuard::recall(base::Time time) {
    if (jump_ > 0) trusted_ = std::max(trusted_.value_or(time), time);
}

}  // namespace engine
