// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <ctime>
#include <functional>
#include <string>

#include "base/id.hpp"

namespace node {

/// The longest time for which the loop waits for an event.
inline constexpr std::chrono::milliseconds kEventWaitMax{200};

/// std::time() would not do: it shows the previous second for up to 10 ms, so a tick at the start
/// of a second could not make a block, and a token of this second would seem to come from the
/// future.
inline base::Time wall_clock() {
    return {std::chrono::system_clock::to_time_t(std::chrono::system_clock::now())};
}

/// Seconds since the machine has started, including the time for which it has slept.
inline std::int64_t machine_uptime() {
    timespec time{};
    clock_gettime(CLOCK_BOOTTIME, &time);
    return time.tv_sec;
}

/// Returns the time until the next tick of the engine.  There is one tick in each second of the
/// clock.
///
/// The tick of a node that mines alone is at the start of the second, because each of its blocks
/// needs a later time than the previous one.  The tick of other nodes is at a random moment of the
/// second, which `random` determines.  Otherwise, if the difficulty is low, all miners would find
/// different blocks at the same moment, and the votes of the witnesses would never agree on one of
/// them.
inline std::chrono::milliseconds until_next_tick(std::chrono::system_clock::time_point now,
                                                 bool alone, unsigned char random) {
    using std::chrono::milliseconds;
    using std::chrono::seconds;
    const auto next_second = std::chrono::floor<seconds>(now) + seconds{1};
    const auto wait = std::chrono::ceil<milliseconds>(next_second - now);
    return alone ? wait : wait + milliseconds{1'000 * random / 256};
}

/// Tells the loop when to give the engine the event `Tick`.
class Ticks {
  public:
    Ticks(bool alone, const std::function<std::string(std::size_t)>& random_bytes)
        : alone_{alone}, random_bytes_{random_bytes} {}

    /// Returns the time until the next tick, but at most `max`.
    [[nodiscard]] std::chrono::milliseconds wait(std::chrono::milliseconds max) const {
        return std::min(max, std::chrono::ceil<std::chrono::milliseconds>(next_ - Clock::now()));
    }
    /// Returns true if a tick is due.  Then it also chooses the time of the next one.
    bool take() {
        const auto now = Clock::now();
        if (now < next_) return false;
        const auto random = static_cast<unsigned char>(random_bytes_(1).front());
        next_ = now + until_next_tick(std::chrono::system_clock::now(), alone_, random);
        return true;
    }

  private:
    using Clock = std::chrono::steady_clock;

    bool alone_;
    const std::function<std::string(std::size_t)>& random_bytes_;
    Clock::time_point next_ = Clock::now();
};

}  // namespace node
