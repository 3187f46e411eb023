// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <utility>

#include "engine/consensus/clock_check.hpp"
#include "engine/consensus/miner_policy.hpp"
#include "engine/consensus/voting.hpp"
#include "engine/transactions/pool.hpp"

namespace engine {

/// Gives MinerPolicy the facts that it needs, and starts and stops the miner accordingly.
class Mining : public Handler {
  public:
    Mining(const Context& context, const Peers& peers, const Pool& pool, const Voting& voting,
           const Sync& sync, const ClockCheck& clock, MinerPolicy policy)
        : Handler{context},
          peers_{peers},
          pool_{pool},
          voting_{voting},
          sync_{sync},
          clock_{clock},
          policy_{std::move(policy)},
          leadership_{context, pool, policy_.key()} {}

    /// Call this at the end of each step, before the votes are requested.
    const Leadership& judge_leader();
    /// Stops the miner, or asks the node for time to make a draft.  Call this at the end of each
    /// step, after `judge_leader` and before `describe`.
    void update();
    /// Returns nullopt if the node no longer wants to mine.
    std::optional<chain::Draft> make_draft(std::int64_t gas_max);
    [[nodiscard]] bool has_key() const { return policy_.key().has_value(); }
    void block_mined() { policy_.block_mined(); }
    void block_added(const chain::ValidBlock& block) { leadership_.block_added(block); }
    void tip_changed(const chain::ValidBlock& common) {
        policy_.tip_changed(common, *chain_.tip(), now_);
    }
    void describe(View& view);

  private:
    /// Returns true if the tip is a checkpoint that is not justified, but can still become so.
    [[nodiscard]] bool awaits_votes() const;
    /// Returns true if the miner must stop because of the error that ClockCheck reports.
    [[nodiscard]] bool is_clock_wrong() const;

    const Peers& peers_;
    const Pool& pool_;
    const Voting& voting_;
    const Sync& sync_;
    const ClockCheck& clock_;
    MinerPolicy policy_;
    Leadership leadership_;
    MinerPolicy::Situation situation_;  // at the last `judge_leader`
};

}  // namespace engine
