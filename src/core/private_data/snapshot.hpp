// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>

#include "private_data/deposits.hpp"
#include "private_data/values.hpp"

namespace private_data {

/// The private values of a node at one moment.  It is immutable, so all threads may read it.
struct Snapshot {
    base::KeyId key;  // of the node's wallet
    StoredItems values;
    std::int64_t count = 0;
    std::int64_t cleared = 0;  // and not yet deleted
    std::int64_t missing = 0;  // at most MissingValues::kMax
    std::int64_t only_here =
        0;  // values of records and pending transactions without a copy that counts
    std::int64_t deposits = 0;
    /// While this is false, the node may run from an old backup, and must show no values.
    bool is_current = false;
    base::Height deleted_up_to;
    std::map<base::WalletId, base::Height> deleted_by_members;  // 0 until they state it
    /// Values have been only here for longer than a hand-over takes, although the network has
    /// nodes of other members.
    bool lacks_copies = false;
    Circumstances circumstances;
    RestrictedCopies restricted = {};
    std::int64_t since_backup = 0;  // how many of them the last backup lacks
    DepositUse deposit_use = {};
    std::vector<base::WalletId> full_keepers = {};  // connected members that refuse our deposits
    bool has_just_started = false;                  // so clients should wait until it is current
    bool runs_alone = false;                        // the node was started with --alone

    /// This text changes when a value arrives or is deleted, and when values can be shown.
    [[nodiscard]] std::string describe_revision() const {
        std::string text = is_current ? "current" : "old";
        for (const auto number : {count, cleared, missing, deleted_up_to.value})
            text += ' ' + std::to_string(number);
        return text;
    }
};

}  // namespace private_data
