// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "base/id.hpp"
#include "chain/valid_block.hpp"
#include "wire/swarm.hpp"

namespace private_data {

using ledger::ValueId;

/// What the engine knows at the moment of a call.
struct Situation {
    chain::ValidBlockPtr tip;
    chain::ValidBlockPtr final;
    base::Time now;
    ledger::ValidationCache& cache;

    struct Member {
        std::shared_ptr<const ledger::Wallet> wallet;
        bool has_our_tip = false;
        base::Height height = {};  // of the last block that it has announced
    };
    std::map<wire::PeerId, Member> members;  // connected peers that have proved a wallet
    /// Returns the values that a pending transaction writes, or null if it is not pending.
    std::function<const ledger::DigestIndex*(const base::EntryId&)> find_pending;
    std::int64_t clock_jump = 0;  // by which the clock is ahead of `now`: see engine::ClockGuard

    /// Returns nullopt unless a record has or keeps the value, now or after its pending
    /// transaction.
    [[nodiscard]] std::optional<ledger::PrivateValue> find_used(
        const ValueId& id, const base::EntryId& transaction = {}) const {
        return if_used(tip->digests.find(id), id, transaction);
    }
    /// The same, given what the chain knows about the value.
    [[nodiscard]] std::optional<ledger::PrivateValue> if_used(
        std::optional<ledger::PrivateValue> value, const ValueId& id,
        const base::EntryId& transaction) const {
        if (const auto* pending = value ? nullptr : find_pending(transaction))
            value = pending->find(id);
        if (value && value->is_removed_at(tip->header().iat)) value.reset();
        return value;
    }
};

}  // namespace private_data
