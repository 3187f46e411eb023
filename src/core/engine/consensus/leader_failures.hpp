// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "engine/view.hpp"

namespace engine {

/// Remembers which miners have failed as the leader in the last hour.
///
/// Honest miners rest while a leader works, so any miner can take the lead, and fail again.  Each
/// time, users wait for some seconds.  So a node *distrusts* a miner that has failed repeatedly:
/// its miner competes at once, and its witness holds back the votes for follow-up blocks.
///
/// A node cannot tell a bad leader from a bad network, in which all leaders fail.  So it distrusts
/// only miners that have failed more often than itself.  Otherwise all would keep replacing each
/// other.
class LeaderFailures {
  public:
    static constexpr std::int64_t kMemorySeconds = 3'600;
    static constexpr std::int64_t kFailuresMin = 3;  // more than our own, for distrust
    static constexpr std::size_t kKeptMax = 1'024;

    void set_own_wallet(const base::WalletId& wallet) { own_ = wallet; }
    /// Returns true if the node distrusts this miner from now on.  A miner that is distrusted has
    /// no fair chance, so its failures do not count.
    bool add(const base::WalletId& leader, bool is_equivocation, base::Time now);
    void expire(base::Time now);

    [[nodiscard]] bool is_distrusted(const base::WalletId& miner) const;
    [[nodiscard]] std::vector<FailedLeader> list() const;

  private:
    struct Failure {
        base::WalletId leader;
        base::Time time;
        bool is_equivocation = false;
    };
    [[nodiscard]] std::int64_t count(const base::WalletId& miner) const;

    std::optional<base::WalletId> own_;
    std::deque<Failure> failures_;  // oldest first
};

}  // namespace engine
