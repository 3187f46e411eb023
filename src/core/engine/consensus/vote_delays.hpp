// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>

#include "chain/chain.hpp"

namespace engine {

/// Measures how long the last checkpoints have needed from their arrival until they were justified.
///
/// With fixed timeouts, a network with slow links or overloaded nodes would never make a block
/// final: miners would go on before the votes arrive, and replace every leader.  Votes that are
/// late differ from votes that are missing, so an outage of witnesses makes no timeout longer.
///
/// A leader can make the votes look slow to some nodes by sending its block late to the others.
/// But these are more than a third of the witnesses, and they measure no such delay.
class VoteDelays {
  public:
    static constexpr std::int64_t kSecondsMax = 15;
    static constexpr std::int64_t kMemorySeconds = 60;

    /// Call this in each step of the engine.
    void update(const chain::Chain& chain, base::Time now);

    /// Both are whole seconds, and 0 if no checkpoint was justified lately.  A short delay can
    /// include the beginning of a second, so only `shortest` proves a slow network.
    [[nodiscard]] std::int64_t longest() const;
    [[nodiscard]] std::int64_t shortest() const;

  private:
    struct Arrival {
        base::BlockId block;
        base::Time time;
    };

    std::deque<Arrival> arrivals_;     // of the last tips, oldest first
    std::deque<std::int64_t> delays_;  // oldest first
    base::BlockId justified_;
    base::Time measured_at_;
};

}  // namespace engine
