// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <set>

#include "engine/transactions/wallet_bytes.hpp"

namespace engine {

/// Limits the time that a node spends on transactions that fail or do not fit into the pool.  They
/// cost their sender nothing.
///
/// - Each wallet has an allowance of gas for them.  Connections have none: an attacker can open new
///   ones, and an honest peer may forward a transaction that fails only here.
/// - A peer could use up the allowance of another wallet by sending one of its transactions again
///   and again.  So the node ignores an id that has failed.  The transaction may become valid
///   later, so ids are forgotten when the tip changes, and after kRetrySeconds.
class FailedTransactions {
  public:
    // A node executes about 100 million gas per second.
    static constexpr std::int64_t kGasBurst = 20'000'000;
    static constexpr std::int64_t kGasPerSecond = 2'000'000;
    static constexpr std::int64_t kRetrySeconds = 60;
    static constexpr std::size_t kIdsMax = 10'000;  // all are forgotten when there are more

    /// Returns false if the wallet has used up its allowance.
    [[nodiscard]] bool may_execute(const base::WalletId& wallet, base::Time now) {
        return gas_.covers(wallet, 1, now);
    }
    void charge(const base::WalletId& wallet, std::int64_t gas, base::Time now) {
        gas_.spend(wallet, gas, now);
    }

    void add(const base::EntryId& id, base::Time now);
    [[nodiscard]] bool contains(const base::EntryId& id, base::Time now) const;
    void tip_changed() { ids_.clear(); }

  private:
    WalletAllowance gas_{kGasPerSecond, kGasBurst};
    std::set<base::EntryId> ids_;
    base::Time since_;  // when the first of them was added
};

}  // namespace engine
