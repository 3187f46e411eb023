// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "private_data/copies.hpp"

namespace private_data {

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
    SentLog sent = {};
    base::Time copied_before = {};  // a backup that a person has confirmed has all earlier values

    /// Returns true if the value must stay, whatever `must_delete` says.
    [[nodiscard]] bool keeps(const ValueId& id, const chain::ValidBlock& tip) const {
        return has_abandoned_transactions && !tip.digests.find(id);
    }
};

/// Counts the values of organisations by what would remain after the loss of this disk.
struct RestrictedCopies {
    std::int64_t with_second_node = 0;
    std::int64_t need_backup = 0;  // their copy is a backup, or a deposit for this node
    std::int64_t only_here = 0;
    std::int64_t erased_by_others = 0;  // and not yet deleted; they also count above while kept
};

/// The private values that this node has in plain form.
///
/// A value is not deleted when the wallet of the node loses its role.  One admin can take roles
/// away, and must not be able to destroy data by that.
class Values {
  public:
    explicit Values(Store& store) : store_{store} {}

    /// Requires: the node lacks the values.
    void add(const std::vector<Content>& values);
    /// Takes a new confirmation, unless the node relies on another copy that is as good.
    void confirm(const Item& value, const Copy& copy, bool counts);
    /// The values in these first bytes of the log have their second copy at the place of backups.
    void confirm_sent(const SentLog& sent);
    /// From the next sweep on, the values that were received before this time count as copied.
    /// Nobody checks that copy again, so the node still hands them to other members.
    void confirm_copied(base::Time before) { copied_before_ = before; }

    /// A sweep looks at each value once.  It deletes those whose time has come, and checks the
    /// copies of the others.
    void begin_sweep(const Situation& situation);
    void sweep(const Item& value, const Situation& situation, const Circumstances& circumstances,
               CopyCheck& check);
    void end_sweep();

    [[nodiscard]] std::optional<Item> find(const ValueId& id) const {
        return store_.items().find_value(id);
    }
    /// Returns what Situation::find_used does.  Erases the item if it finds its line damaged.
    [[nodiscard]] std::optional<ledger::PrivateValue> find_used(const Item& value,
                                                                const Situation& situation) const;
    [[nodiscard]] bool needs_copy(const ValueId& id) const;
    /// Returns true if the value needs a copy, or a new confirmation of its copy.
    [[nodiscard]] bool is_due(const ValueId& id, base::Time now) const;
    /// Returns up to `max` of the values that are due, other ones with each call.  If there are
    /// very many, only the next sweep finds these again.
    std::vector<ValueId> take_due(std::size_t max);
    [[nodiscard]] bool has_due() const { return !due_.empty(); }
    /// The number of values that no record has any more, at the time of the last complete sweep.
    [[nodiscard]] std::int64_t cleared() const { return cleared_; }
    /// At the time of the last complete sweep.
    [[nodiscard]] const RestrictedCopies& restricted() const { return restricted_; }
    /// All values that blocks up to this height have removed are deleted.
    [[nodiscard]] base::Height deleted_up_to() const { return deleted_up_to_; }

  private:
    [[nodiscard]] std::optional<base::EntryId> find_transaction(
        const Item& value, const std::optional<ledger::PrivateValue>& known) const;
    void check_copy(const Item& value, const std::optional<ledger::PrivateValue>& used,
                    base::Time now, CopyCheck& check);
    [[nodiscard]] bool is_sent(const Item& value) const {
        return value.line.end() <= store_.sent_bytes();
    }
    [[nodiscard]] bool is_in_backup(const Item& value) const {
        return is_sent(value) || value.received < copied_before_;
    }
    /// Returns true if nothing but a confirmed backup has the value.
    [[nodiscard]] bool relies_on_copied_backup(const Item& value) const {
        return !value.copy && !is_sent(value) && is_in_backup(value);
    }
    void set_due(const ValueId& id, bool is_due);

    Store& store_;
    base::Time copied_before_;
    std::set<ValueId> due_;  // some of them
    ValueId last_taken_;
    base::Height sweep_height_;  // becomes `deleted_up_to_` at the end of the current sweep
    base::Height deleted_up_to_;
    std::int64_t cleared_in_sweep_ = 0;
    std::int64_t cleared_ = 0;
    RestrictedCopies restricted_in_sweep_;
    RestrictedCopies restricted_;
};

}  // namespace private_data
