// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/tx_verifiers.hpp"

namespace chain {

/// Lets ValidationCache::verifiers verify transactions while the caller does other work.
///
/// This never changes a result.  Only valid signatures are used, and `kid` is the hash of the key,
/// so it does not matter from which state the key came.  Every other entry takes the ordinary path,
/// which also gives the reason for a refusal.
class PreparedEntries {
  public:
    /// If the caller needs the first result at once, waking a thread saves too little for fewer.
    static constexpr std::size_t kJobsMin = 16;

    /// Starts to verify the transactions that are not in the cache and whose keys are in `keys`, if
    /// there are at least `jobs_min`.  Requires: `ids` is empty, or has the hashes of the entries.
    PreparedEntries(const std::vector<std::string>& entries, const ledger::State& keys,
                    ledger::ValidationCache& cache, std::size_t jobs_min = kJobsMin,
                    std::span<const base::EntryId> ids = {});

    [[nodiscard]] std::size_t size() const { return entries_.size(); }
    [[nodiscard]] const base::EntryId& id(std::size_t index) const { return entries_.at(index).id; }
    /// Returns what ledger::verify_tx would return, or nullopt if the caller must call it.
    std::optional<ledger::VerifiedTx> take(std::size_t index, const ledger::State& before,
                                           ledger::ValidationCache& cache);
    /// Waits for the verifiers, and adds a valid transaction to the cache.  Returns false if they
    /// have not had this entry.
    bool move_to_cache(std::size_t index, ledger::ValidationCache& cache);

  private:
    struct Entry {
        base::EntryId id;
        std::optional<std::size_t> job = {};  // index in the batch
    };
    std::vector<Entry> entries_;
    std::unique_ptr<ledger::TxVerifiers::Batch> batch_;  // may be null
};

}  // namespace chain
