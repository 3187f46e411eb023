// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>

#include "base/id.hpp"
#include "lang/utc_offset.hpp"

namespace client {

/// A task that talks to a node reads the time and waits only with the clock of its `Node`.  So a
/// test can set the time, and need not wait.
class Clock {
  public:
    using Duration = std::chrono::steady_clock::duration;
    using Instant = std::chrono::steady_clock::time_point;

    virtual ~Clock() = default;

    /// Returns the wall time, which tokens and blocks have.
    [[nodiscard]] virtual base::Time now() const = 0;
    /// Returns a time that never jumps, for deadlines.
    [[nodiscard]] virtual Instant steady_now() const = 0;
    /// Requires: `duration` is positive.
    virtual void sleep_for(Duration duration) = 0;
};

/// Returns the clock of this machine.  Any thread may use it.
Clock& machine_clock();
/// Returns the wall time of this machine, for work that involves no node.
base::Time now();

/// Returns the offset that the time zone of this machine has at this time.
lang::UtcOffset find_utc_offset(base::Time time = now());

}  // namespace client
