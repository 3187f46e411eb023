// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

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

    /// Returns null unless a record has the value, now or after its pending transaction.
    [[nodiscard]] const ledger::PrivateValue* find_used(
        const ValueId& id, const base::EntryId& transaction = {}) const {
        const auto* value = tip->digests.find(id);
        if (const auto* pending = value ? nullptr : find_pending(transaction))
            value = pending->find(id);
        return value && !value->removed ? value : nullptr;
    }
};

/// What the node must write to its encrypted file: for each key a JSON text, or nullopt to delete.
using Writes = std::vector<std::pair<base::Hash, std::optional<std::string>>>;

}  // namespace private_data
