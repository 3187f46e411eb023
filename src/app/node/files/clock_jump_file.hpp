// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "engine/consensus/clock_guard.hpp"
#include "log/logger.hpp"

namespace node {

/// The file exists while engine::ClockGuard holds the time.  `jotchain resume` deletes it.
inline constexpr const char* kClockJumpFile = "clock_jump";

/// Connects the guard with the operator, and with the next start: a restart must not confirm a
/// jump.  The file has the held time and the time of the clock, if the node has seen the jump.
class ClockJumpFile {
  public:
    ClockJumpFile(const std::string& home, const logging::Logger& log)
        : path_{home + '/' + kClockJumpFile}, log_{log} {}

    /// Returns the time that the node held when it stopped, unless the clock was set back since.
    [[nodiscard]] std::optional<base::Time> read_held_time(base::Time clock) const;
    /// Writes or removes the file.  Returns true if the operator has confirmed the clock.
    [[nodiscard]] bool update(const engine::ClockGuard& guard, base::Time now);

  private:
    std::string path_;
    const logging::Logger& log_;
    bool is_written_ = false;
};

}  // namespace node
