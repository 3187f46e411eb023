// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/leader_failures.hpp"

#include <algorithm>
#include <cstdlib>

namespace engine {

bool LeaderFailures::add(const base::WalletId& leader, bool is_equivocation, base::Time now) {
    if (is_distrusted(leader)) return false;
    if (failures_.size() == kKeptMax) failures_.pop_front();
    failures_.push_back({leader, now, is_equivocation});
    return is_distrusted(leader);
}

void LeaderFailures::expire(base::Time now) {
    while (!failures_.empty() &&
           std::abs(now.seconds - failures_.front().time.seconds) >= kMemorySeconds)
        failures_.pop_front();
}

std::int64_t LeaderFailures::count(const base::WalletId& miner) const {
    return std::ranges::count(failures_, miner, &Failure::leader);
}

bool LeaderFailures::is_distrusted(const base::WalletId& miner) const {
    return count(miner) >= kFailuresMin + (own_ ? count(*own_) : 0);
}

std::vector<FailedLeader> LeaderFailures::list() const {
    std::vector<FailedLeader> leaders;
    for (const auto& failure : failures_) {
        auto known = std::ranges::find(leaders, failure.leader, &FailedLeader::wallet);
        if (known == leaders.end())
            known =
                leaders.insert(known, {failure.leader, 0, false, is_distrusted(failure.leader)});
        ++known->failures;
        known->has_equivocated = known->has_equivocated || failure.is_equivocation;
    }
    return leaders;
}

}  // namespace engine
