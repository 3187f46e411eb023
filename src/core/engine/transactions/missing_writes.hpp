// SPDX-License-Identifier: Apache-2.0
// Finds the pending transactions that must not apply after an earlier one has changed its outcome.
//
// A clerk adds the record M81 and corrects it.  On the chain that wins, a colleague has added
// another M81.  Her first transaction then fails, or gets the running number M82.  Her second one
// is still valid, and would change the colleague's record.  No rule can tell that, but a node that
// has executed both outcomes can.
#pragma once
#include <cstddef>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "ledger/apply.hpp"

namespace engine {

/// The records that the sender of a transaction expects it to write.
class ExpectedWrites {
  public:
    /// `was_in_block`: everyone could read the result.  Otherwise only the sender relies on it, and
    /// knows no key that a contract has chosen.
    explicit ExpectedWrites(const ledger::RecordDiff& writes, bool was_in_block = false);

    [[nodiscard]] bool was_in_block() const { return was_in_block_; }
    /// Returns true if somebody may rely on a record that this other execution does not write.
    [[nodiscard]] bool is_contradicted_by(const ledger::Receipt& receipt) const;
    /// Takes on the result of an execution.  Requires: MissingWrites knows what it contradicts.
    void follow(const ledger::Receipt& receipt);

  private:
    friend class MissingWrites;
    [[nodiscard]] std::vector<std::size_t> list_missing(const ledger::RecordDiff& writes) const;

    std::vector<std::size_t> hashes_;  // of the keys, sorted; a collision only causes a question
    bool was_in_block_;
};

/// Collects the changed outcomes while the pool takes its transactions back in their order.
class MissingWrites {
  public:
    /// `expected` is nullopt if this node has never executed the transaction.
    void add_result(const base::WalletId& sender, const std::optional<ExpectedWrites>& expected,
                    const ledger::Receipt& receipt);
    void add_dropped(const base::WalletId& sender, const std::optional<ExpectedWrites>& expected);

    /// Returns false if no transaction of this wallet can be affected.
    [[nodiscard]] bool concerns(const base::WalletId& wallet) const;
    [[nodiscard]] bool has_dropped(const base::WalletId& wallet) const {
        return dropped_.contains(wallet);
    }
    /// Returns true if the sender of a transaction that uses this record of `state` may have meant
    /// another one.
    [[nodiscard]] bool is_mistaken(const base::WalletId& sender, const ledger::RecordKey& key,
                                   const contract::RecordView& state) const;

  private:
    void add(const base::WalletId& sender, const std::optional<ExpectedWrites>& expected,
             const ledger::RecordDiff& writes);

    std::set<std::size_t> for_all_;
    std::set<std::pair<base::WalletId, std::size_t>> for_sender_;
    std::set<base::WalletId> senders_;  // of `for_sender_` and `unknown_`
    std::set<base::WalletId> unknown_;  // any record may be missing for these
    std::set<base::WalletId> dropped_;
};

/// Returns false for the collections of the protocol, and for the index in which a contract counts
/// running numbers, unique values and references.  Nobody chooses a record of these.
bool has_records_of_users(const contract::RecordView& state, const std::string& collection);

}  // namespace engine
