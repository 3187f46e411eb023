// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>

#include "base/id.hpp"

namespace engine {

/// A running node believes a jump of its clock up to this size.
inline constexpr std::int64_t kJumpSecondsMax = std::int64_t{15} * 60;
/// A node that starts believes that it was off for this long after its last block.
inline constexpr std::int64_t kOffSecondsMax = std::int64_t{7} * 24 * 60 * 60;

/// Keeps a clock that has jumped ahead from doing permanent harm.
///
/// The times of blocks never decrease.  So a final block from next year stops a network for a year,
/// and a node that believes this time drops its pending transactions and deletes private values.
/// The guard therefore holds the time after a jump: it goes on as if the clock had not jumped, and
/// the node neither mines nor votes.  That ends when the clock is set back, when another wallet has
/// signed a similar time, or when the operator confirms it.
///
/// A long time without a block looks like a jump to a node that starts, and ends in the same ways.
class ClockGuard {
  public:
    /// `held` is the time that the node held when it stopped, if its clock had jumped.
    explicit ClockGuard(std::optional<base::Time> held = std::nullopt)
        : trusted_{held}, is_starting_{!held} {}

    /// Returns the time with which the node works.  `uptime` is in seconds of a clock that nobody
    /// sets.  `attested` is the latest time that a block or a member states.
    base::Time update(base::Time clock, std::int64_t uptime, base::Time attested);
    /// The node had accepted something with this time before it stopped.
    void recall(base::Time time);
    /// The operator says that the clock is right.  The next `update` believes it.
    void confirm() { is_confirmed_ = true; }

    /// Returns by how many seconds the clock is ahead of the held time, or 0 if none is held.
    [[nodiscard]] std::int64_t jump() const { return jump_; }
    /// Returns true if the guard has not believed the clock since the start.
    [[nodiscard]] bool is_starting() const { return is_starting_; }

  private:
    std::optional<base::Time> trusted_;  // it does not follow a clock that is set back
    bool is_starting_;
    bool is_confirmed_ = false;
    std::optional<std::int64_t> uptime_;
    std::int64_t jump_ = 0;
};

}  // namespace engine
