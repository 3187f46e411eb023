// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <set>
#include <string>

#include "private_data/situation.hpp"

namespace private_data {

/// The times and the transaction on which the deletion of a value depends.
struct Origin {
    base::EntryId transaction;
    base::Time received;  // when its transaction was valid, or later
};

/// Returns true if a node must no longer keep the value (SPEC, Private values, Deletion).  It never
/// returns true only because the node lacks blocks.
bool must_delete(const ValueId& id, const Origin& origin, const chain::ValidBlock& tip,
                 const chain::ValidBlock& final, base::Time now);

struct StoredValue {
    Origin origin;
    std::string disclosure;
    bool is_only_here = false;  // no other node has confirmed that it has the value
};

/// The private values that this node has in plain form.
///
/// A value is not deleted when the wallet of the node loses its role.  One admin can take roles
/// away, and must not be able to destroy data by that.
class Values {
  public:
    /// Takes what `add` has written before a restart.
    void restore(const ValueId& id, const base::Json& saved);
    /// Does nothing if the node has the value already.
    void add(const ValueId& id, StoredValue value, Writes& writes);
    void mark_copied(const ValueId& id, Writes& writes);
    /// Looks at some of the values, and deletes those whose time has come.  Call it every second.
    void sweep(const Situation& situation, Writes& writes);

    [[nodiscard]] const StoredValue* find(const ValueId& id) const { return values_.find(id.hash); }
    [[nodiscard]] const ledger::Trie<StoredValue>& all() const { return values_; }
    [[nodiscard]] std::int64_t count() const { return std::ssize(ids_); }
    [[nodiscard]] const std::set<ValueId>& only_here() const { return only_here_; }
    /// The number of values that no record has any more, at the time of the last complete sweep.
    [[nodiscard]] std::int64_t cleared() const { return cleared_; }
    /// All values that blocks up to this height have removed are deleted.
    [[nodiscard]] base::Height deleted_up_to() const { return deleted_up_to_; }

  private:
    void put(const ValueId& id, StoredValue value);

    ledger::Trie<StoredValue> values_;
    std::set<ValueId> ids_;
    std::set<ValueId> only_here_;
    ValueId next_swept_;
    base::Height sweep_height_;  // becomes `deleted_up_to_` at the end of the current sweep
    base::Height deleted_up_to_;
    std::int64_t cleared_in_sweep_ = 0;
    std::int64_t cleared_ = 0;
};

}  // namespace private_data
