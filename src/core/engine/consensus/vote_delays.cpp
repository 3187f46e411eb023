// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/vote_delays.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

namespace engine {

namespace {

constexpr std::size_t kArrivalsKept = 64;
constexpr std::size_t kDelaysKept = 3;

}  // namespace

void VoteDelays::update(const chain::Chain& chain, base::Time now) {
    if (arrivals_.empty() || arrivals_.back().block != chain.tip()->id())
        arrivals_.push_back({chain.tip()->id(), now});
    if (arrivals_.size() > kArrivalsKept) arrivals_.pop_front();
    if (std::abs(now.seconds - measured_at_.seconds) > kMemorySeconds) delays_.clear();

    const auto& justified = chain.justified()->id();
    if (std::exchange(justified_, justified) == justified) return;
    const auto arrival = std::ranges::find(arrivals_, justified, &Arrival::block);
    if (arrival == arrivals_.end()) return;
    // A longer delay is the end of an outage.
    const auto delay = now.seconds - arrival->time.seconds;
    if (delay < 0 || delay > kSecondsMax) return;
    delays_.push_back(delay);
    if (delays_.size() > kDelaysKept) delays_.pop_front();
    measured_at_ = now;
}

std::int64_t VoteDelays::longest() const { return delays_.empty() ? 0 : std::ranges::max(delays_); }

std::int64_t VoteDelays::shortest() const {
    return delays_.size() < kDelaysKept ? 0 : std::ranges::min(delays_);
}

}  // namespace engine
