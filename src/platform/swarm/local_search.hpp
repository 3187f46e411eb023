// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <chrono>

namespace swarm {

/// Decides when a node announces itself in the local network (BEP 14), so that nodes find each
/// other after their addresses have changed.
///
/// An announcement reveals the info-hash to the local network.  So a node announces itself only
/// while it has addresses of peers and none of them answers.  Connections with other peers do not
/// end the search, because a stranger could then prevent it by connecting.
class LocalSearch {
  public:
    using Time = std::chrono::steady_clock::time_point;
    static constexpr std::chrono::seconds kFirstDelay{5};
    static constexpr std::chrono::seconds kDelayMax{60};

    explicit LocalSearch(Time now) : since_{now} {}

    /// Returns true if an announcement is due.  The delay doubles after each one.
    bool take_announcement(bool is_needed, Time now) {
        if (!is_needed) *this = LocalSearch{now};
        if (now - since_ < delay_) return false;
        since_ = now;
        delay_ = std::min(2 * delay_, kDelayMax);
        return true;
    }

  private:
    Time since_;
    std::chrono::seconds delay_ = kFirstDelay;
};

}  // namespace swarm
