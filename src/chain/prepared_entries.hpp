// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/tx_verifiers.hpp"

namespace chain {

/// Lets ValidationCache::verifiers verify the transactions of a block while the caller executes.
///
/// This never changes a result.  Only valid signatures are used, and `kid` is the hash of the key,
/// so it does not matter from which state the key came.  Every other entry takes the ordinary path,
/// which also gives the reason for a refusal.
class PreparedEntries {
  public:
    /// Starts to verify the transactions that are not in the cache and whose keys are in `keys`.
    PreparedEntries(const std::vector<std::string>& entries, const ledger::State& keys,
                    ledger::ValidationCache& cache);

    [[nodiscard]] const base::EntryId& id(std::size_t index) const { return entries_.at(index).id; }
    /// Returns what ledger::verify_tx would return, or nullopt if the caller must call it.
    std::optional<ledger::VerifiedTx> take(std::size_t index, const ledger::State& before,
                                           ledger::ValidationCache& cache);

  private:
    struct Entry {
        base::EntryId id;
        std::optional<std::size_t> job = {};  // index in the batch
    };
    std::vector<Entry> entries_;
    std::unique_ptr<ledger::TxVerifiers::Batch> batch_;  // may be null
};

}  // namespace chain
