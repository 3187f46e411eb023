// SPDX-License-Identifier: Apache-2.0
// Which action of a transaction has changed which record, and why.  Trails and the lists of changes
// are made from this.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "contract/contract.hpp"

namespace ledger {

inline constexpr std::size_t kReasonLengthMax = 1'000;  // code points

/// Returns the argument `reason` of the action if it is a short string or one digest, or else null.
const base::Json* find_reason(const base::Json& action);

struct ActionChanges {
    std::string name;
    std::string reason = {};                        // canonical JSON; empty if it has none
    std::vector<contract::RecordKey> records = {};  // whose texts it has changed, sorted
    std::vector<contract::Erasure> erasures = {};
};

/// A transaction that has failed has no actions here.
struct Authorship {
    /// Those that have changed or erased something, in order.  If the transaction has applied a
    /// change, these are the actions of the change.
    std::vector<ActionChanges> actions = {};
    std::optional<base::WalletId> proposer = {};  // of the applied change
    std::vector<base::WalletId> approvals = {};   // of the applied change, sorted
    base::Hash secret = {};                       // see Transaction

    /// Adds the next action.  `before` is the state before it.
    void add(const base::Json& action, const contract::RecordView& before,
             const contract::RecordDiff& diff, std::vector<contract::Erasure> erasures = {});
};

}  // namespace ledger
