// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "ledger/apply.hpp"

namespace engine {

/// The SHA-256 hashes of records that were read.  Nullopt means that a record did not exist.
using ReadSet = std::map<ledger::RecordKey, std::optional<base::Hash>>;

/// A view that notes which records are read from it.  It leaves out the collection `seqs`.
class ReadRecorder final : public contract::RecordView {
  public:
    /// Requires: `below` outlives the recorder.
    explicit ReadRecorder(const contract::RecordView* below) : below_{below} {}
    [[nodiscard]] std::optional<std::string_view> get(const ledger::RecordKey& key) const override;
    [[nodiscard]] ReadSet take_reads() { return std::move(reads_); }

  private:
    const contract::RecordView* below_;
    mutable ReadSet reads_;
};

/// What a pending transaction has read and written.  While its inputs stay the same, the pool
/// repeats its writes on each new tip, and does not run its contracts again.
///
/// Only the pool relies on this class.  Drafts and blocks execute every transaction, so a mistake
/// here cannot change the consensus.
class RecordedExecution {
  public:
    /// Requires: the transaction was applied on `before` with this receipt.  Returns nullopt if it
    /// must be executed on each tip:
    /// - A contract has read the height or the time.
    /// - It has an action of the protocol.  These depend on the block in many ways.
    /// - Its reads and writes need much more memory than its token, which is what the pool limits.
    ///   The first `spare_bytes` do not count.
    static std::optional<RecordedExecution> record(const ledger::Transaction& tx, ReadSet reads,
                                                   ledger::Receipt receipt,
                                                   const ledger::State& before,
                                                   std::size_t spare_bytes,
                                                   ledger::ValidationCache& cache);

    /// Has the effect of ledger::apply_tx if all inputs are the same.  Otherwise it changes nothing
    /// and returns false.  Requires: the parameters of the network have not changed.
    bool repeat(const ledger::TxContext& block, ledger::Overlay& changes,
                ledger::ValidationCache& cache) const;

  private:
    // The cache returns other objects than these after their records have changed.
    std::shared_ptr<const ledger::Wallet> sender_;
    std::vector<std::shared_ptr<const contract::Function>> functions_;
    std::int64_t seq_ = 0;
    base::Time iat_;
    base::Time exp_;
    ReadSet reads_;
    ledger::RecordDiff writes_;
};

}  // namespace engine
