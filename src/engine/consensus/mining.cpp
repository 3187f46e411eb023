// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/mining.hpp"

#include <algorithm>
#include <iterator>

namespace engine {

void Mining::update() {
    situation_ = read_situation();
    const auto decision = policy_.decide(*chain_.tip(), situation_, now_, cache_);
    if (const auto* stop = std::get_if<StopMining>(&decision)) outbox_.add(*stop);
    if (const auto* request = std::get_if<RequestDraft>(&decision)) outbox_.add(*request);
}

std::optional<chain::Draft> Mining::make_draft(std::int64_t gas_max) {
    const auto situation = read_situation();
    const auto& tip = chain_.tip();
    if (!policy_.may_draft(*tip, situation, now_, cache_)) return std::nullopt;
    auto entries = chain_.votes_for_next_block(*tip);
    std::ranges::move(pool_.transactions_for_next_block(gas_max), std::back_inserter(entries));
    return policy_.draft(tip, entries, situation, gas_max, now_, cache_);
}

void Mining::describe(View& view) {
    const auto& permission = policy_.permission(*chain_.tip(), now_, cache_);
    view.miner = policy_.key();
    view.may_mine = permission.may_sign;
    view.is_only_miner = permission.is_only_miner;
    view.is_mining = policy_.is_mining();
    view.is_catching_up = situation_.is_catching_up;
    view.finality_pending = situation_.finality_pending;
}

MinerPolicy::Situation Mining::read_situation() const {
    return {.is_catching_up = sync_.is_catching_up(now_),
            .clock_is_wrong = clock_.error() != 0,
            .has_peers = !peers_.empty(),
            .finality_pending = is_finality_pending(chain_, voting_.keys(), cache_),
            .pending_gas = pool_.gas(),
            .revision = {pool_.revision(), chain_.votes().size()},
            // No new block can lead to a pinned one.
            .is_paused = pauses_.any() || chain_.missing_pin().has_value()};
}

}  // namespace engine
