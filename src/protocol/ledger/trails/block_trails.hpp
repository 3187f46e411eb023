// SPDX-License-Identifier: Apache-2.0
// Extends the trails by the transactions of one block.
//
// A root of the state proves the records that exist, but not that a list of them is complete, and
// nothing about earlier ones.  A trail commits to every change of a collection, and costs the state
// one record.  The protocol writes it, so a new contract cannot rewrite it.  A history collection,
// written by generated code, would lack that property and triple the writes.
#pragma once
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/trails/entry.hpp"
#include "ledger/trails/head.hpp"

namespace ledger {

inline bool has_trails(std::int64_t version) { return version >= 3; }

class BlockTrails {
  public:
    /// `parent` is the state before the block, and must outlive this object.
    BlockTrails(const State& parent, base::Height height, base::Time time)
        : parent_{parent}, height_{height}, time_{time} {}

    /// Call this first.  If the parent has no trails yet, its records become the seeds.  That reads
    /// the whole state, but only once for each parent.
    void begin(const base::BlockId& parent, base::Time parent_time, std::string_view signature,
               Overlay& changes, ValidationCache& cache);
    /// Adds an applied transaction.  `before` is the state before it.
    void add(const Receipt& receipt, const contract::RecordView& before);
    /// Writes the heads to the state and to the receipts.  Requires: these have all that were
    /// added.
    void finish(Overlay& changes, std::vector<Receipt>& receipts) const;

  private:
    struct Trail {
        TrailHead head;
        base::EntryId last_transaction = {};  // zero if the block has added only seeds
    };

    void add_entry(TrailEntry entry, const contract::RecordKey& record, const base::EntryId& id);

    const State& parent_;
    base::Height height_;
    base::Time time_;
    std::map<std::string, Trail> trails_;  // that the block has extended
};

}  // namespace ledger
