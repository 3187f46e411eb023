// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "private_data/copies.hpp"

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

/// What the files of the node say.
struct Circumstances {
    bool has_backup = false;  // of its key for deposits
    /// It has left a chain whose transactions are not all submitted again.  They need their values.
    bool has_abandoned_transactions = false;
    std::optional<base::Time> backup_time = {};  // the last backup has all earlier values

    /// Returns true if the value must stay, whatever `must_delete` says.
    [[nodiscard]] bool keeps(const ValueId& id, const chain::ValidBlock& tip) const {
        return has_abandoned_transactions && tip.digests.find(id) == nullptr;
    }
};

/// Counts the values of organisations by what would remain after the loss of this disk.
struct RestrictedCopies {
    std::int64_t with_second_node = 0;
    std::int64_t need_backup = 0;  // only the key of this node opens their deposit
    std::int64_t only_here = 0;
};

struct StoredValue {
    Origin origin;
    std::string disclosure;
    std::optional<Copy> copy = {};  // the one on which this node relies
    bool is_only_here = true;       // there is no such copy, or it does not count
};

/// The private values that this node has in plain form.
///
/// A value is not deleted when the wallet of the node loses its role.  One admin can take roles
/// away, and must not be able to destroy data by that.
class Values {
  public:
    /// Takes what `add` has written before a restart.
    void restore(const ValueId& id, const base::Json& saved);
    void restore_confirmations(const base::Json& saved);
    /// Does nothing if the node has the value already.
    void add(const ValueId& id, StoredValue value, Writes& writes);
    /// Takes a new confirmation, unless the node relies on another copy that is as good.  Requires:
    /// the node has the value.
    void confirm(const ValueId& id, const Copy& copy, bool counts, Writes& writes);
    /// Looks at some of the values: deletes those whose time has come, and checks the copies of the
    /// others.  Call it every second.
    void sweep(const Situation& situation, const Circumstances& circumstances, CopyCheck& check,
               Writes& writes);

    [[nodiscard]] const StoredValue* find(const ValueId& id) const { return values_.find(id.hash); }
    [[nodiscard]] const ledger::Trie<StoredValue>& all() const { return values_; }
    [[nodiscard]] std::int64_t count() const { return std::ssize(ids_); }
    /// The values of records and of pending transactions that have no copy that counts.
    [[nodiscard]] const std::set<ValueId>& only_here() const { return only_here_; }
    /// These values, and those whose copy needs a new confirmation.
    [[nodiscard]] const std::set<ValueId>& due() const { return due_; }
    /// The number of values that no record has any more, at the time of the last complete sweep.
    [[nodiscard]] std::int64_t cleared() const { return cleared_; }
    /// At the time of the last complete sweep.
    [[nodiscard]] const RestrictedCopies& restricted() const { return restricted_; }
    /// All values that blocks up to this height have removed are deleted.
    [[nodiscard]] base::Height deleted_up_to() const { return deleted_up_to_; }

    void set_backup_time(std::optional<base::Time> time);
    /// How many values are only here, and newer than the backup.
    [[nodiscard]] std::int64_t count_since_backup() const { return std::ssize(since_backup_); }

  private:
    void set_only_here(const ValueId& id, base::Time received, bool is_only_here);
    void put(const ValueId& id, StoredValue value);
    void check_copy(const ValueId& id, const Situation& situation, CopyCheck& check,
                    Writes& writes);
    void save_confirmations(Writes& writes);

    ledger::Trie<StoredValue> values_;
    std::set<ValueId> ids_;
    std::set<ValueId> only_here_;
    std::set<ValueId> due_;
    std::optional<base::Time> backup_time_;
    std::set<ValueId> since_backup_;  // those of `only_here_` that it lacks; empty without a backup
    /// For each keeper, the oldest confirmation of its copies.  The node saves only these times,
    /// because it would otherwise rewrite every value four times a day.
    std::map<base::WalletId, base::Time> saved_oldest_;
    std::map<base::WalletId, base::Time> oldest_in_sweep_;
    ValueId next_swept_;
    base::Height sweep_height_;  // becomes `deleted_up_to_` at the end of the current sweep
    base::Height deleted_up_to_;
    std::int64_t cleared_in_sweep_ = 0;
    std::int64_t cleared_ = 0;
    RestrictedCopies restricted_in_sweep_;
    RestrictedCopies restricted_;
};

}  // namespace private_data
