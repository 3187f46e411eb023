// SPDX-License-Identifier: Apache-2.0
#include "private_data/values.hpp"

#include <algorithm>
#include <utility>

#include "ledger/limits.hpp"

namespace private_data {

namespace {

constexpr std::size_t kDueValuesMax = 16'384;
/// After this time, no block can contain a transaction that was valid before.
constexpr std::int64_t kUnusedSeconds = ledger::kTxLifetimeMax + 60 * 60;

bool has_old_copy(const Item& value, base::Time now) {
    return value.copy && now.seconds >= value.copy->confirmed.seconds + kAskKeeperSeconds;
}

/// A shorter time counts only when its change is final.
base::Time deletion_limit(const chain::ValidBlock& tip, const chain::ValidBlock& final,
                          base::Time now) {
    return {now.seconds -
            std::max(tip.params().private_keep_seconds, final.params().private_keep_seconds)};
}

/// `known` is the last result.  It usually still holds, which saves reading the archive.
base::Height last_block_until(const chain::ValidBlock& last, base::Time time, base::Height known) {
    const auto is_until = [&](base::Height height) {
        return height <= last.height() && last.summary_at(height).header().iat <= time;
    };
    if ((known.value == 0 || is_until(known)) && !is_until(known.next())) return known;
    std::int64_t low = 0;
    for (auto high = last.height().value; low < high;) {
        const auto middle = (low + high + 1) / 2;
        if (is_until({middle}))
            low = middle;
        else
            high = middle - 1;
    }
    return {low};
}

}  // namespace

bool must_delete(const ValueId& id, const Origin& origin, const chain::ValidBlock& tip,
                 const chain::ValidBlock& final, base::Time now) {
    // After a start from a snapshot, the index lacks the values of older records.
    if (tip.first_height().value > 0) return false;
    const auto limit = deletion_limit(tip, final, now);
    if (const auto newest = tip.digests.find(id)) {
        const auto value =
            newest->is_removed_at(tip.header().iat) ? final.digests.find(id) : std::nullopt;
        return value && value->is_removed_at(std::min(limit, final.header().iat));
    }
    // No record has had the value: its transaction has failed, has not stored it, or was lost.
    if (const auto* entry = final.find_entry(origin.transaction))
        return final.summary_at(entry->height).header().iat <= limit;
    // If an older block has the transaction, this time is later than that of the block.
    return origin.received.seconds + kUnusedSeconds < std::min(final.header().iat, limit).seconds;
}

void Values::add(const std::vector<Content>& values) {
    store_.add_all(values);
    for (const auto& value : values) set_due(value.id, value.needs_copy);
}

void Values::confirm(const Item& value, const Copy& copy, bool counts) {
    const auto& old = value.copy;
    const bool is_same =
        old && old->kind == copy.kind && old->keeper == copy.keeper && old->opener == copy.opener;
    if (old && !is_same && !value.is_only_here) {
        const bool is_better =
            copy.confirmed.seconds >= old->confirmed.seconds + kAskOthersSeconds ||
            copy.keeper == old->keeper || copy.kind < old->kind;
        if (!counts || !is_better) return;
    }
    auto confirmed = value;
    confirmed.copy = copy;
    confirmed.is_only_here = confirmed.needs_copy = !counts && !is_in_backup(value);
    store_.update(value, confirmed);
    set_due(value.id, confirmed.needs_copy);
}

/// A sweep of many values takes minutes, so it does not wait for one.
void Values::confirm_sent(const SentLog& sent) {
    const auto before = store_.sent_bytes();
    store_.set_sent(sent);
    if (before >= store_.sent_bytes()) return;
    std::erase_if(due_, [this](const ValueId& id) {
        const auto value = find(id);
        if (!value || !value->needs_copy || !is_sent(*value)) return false;
        auto confirmed = *value;
        confirmed.is_only_here = confirmed.needs_copy = false;
        store_.update(*value, confirmed);
        return true;
    });
}

/// Reads the line only if no block has written the value.
std::optional<base::EntryId> Values::find_transaction(
    const Item& value, const std::optional<ledger::PrivateValue>& known) const {
    if (known) return known->transaction;
    const auto content = store_.read_content(value);
    return content ? std::optional{content->origin.transaction} : std::nullopt;
}

std::optional<ledger::PrivateValue> Values::find_used(const Item& value,
                                                      const Situation& situation) const {
    auto known = situation.tip->digests.find(value.id);
    const auto transaction = find_transaction(value, known);
    return transaction ? situation.if_used(std::move(known), value.id, *transaction) : std::nullopt;
}

bool Values::needs_copy(const ValueId& id) const {
    const auto value = find(id);
    return value && value->needs_copy;
}

bool Values::is_due(const ValueId& id, base::Time now) const {
    const auto value = find(id);
    return value &&
           (value->needs_copy || has_old_copy(*value, now) || relies_on_copied_backup(*value));
}

void Values::set_due(const ValueId& id, bool is_due) {
    if (!is_due)
        due_.erase(id);
    else if (due_.size() < kDueValuesMax)
        due_.insert(id);
}

std::vector<ValueId> Values::take_due(std::size_t max) {
    // Otherwise values that no member can take would keep all others out of the set.
    const bool makes_room = due_.size() > kDueValuesMax / 2;
    std::vector<ValueId> ids;
    auto next = due_.upper_bound(last_taken_);
    for (; next != due_.end() && ids.size() < max;
         next = makes_room ? due_.erase(next) : std::next(next))
        ids.push_back(*next);
    last_taken_ = next == due_.end() || ids.empty() ? ValueId{} : ids.back();
    return ids;
}

void Values::check_copy(const Item& value, const std::optional<ledger::PrivateValue>& used,
                        base::Time now, CopyCheck& check) {
    auto checked = value;
    const auto& copy = checked.copy;
    const bool is_old = has_old_copy(value, now);
    if (is_old && !used) checked.copy.reset();  // No node confirms a value that is not used.
    const bool has_copy = copy && (used ? check.counts(*copy, *used) : !value.is_only_here);
    checked.is_only_here = !has_copy && !is_in_backup(value);
    checked.needs_copy = used && checked.is_only_here;
    store_.update(value, checked);
    set_due(value.id, used && (checked.is_only_here || is_old || relies_on_copied_backup(value)));
    if (!used || used->organisations.empty()) return;
    auto& counts = restricted_in_sweep_;
    auto& saved =
        !has_copy || check.needs_backup(*copy) ? counts.need_backup : counts.with_second_node;
    ++(checked.is_only_here ? counts.only_here : saved);
}

void Values::begin_sweep(const Situation& situation) {
    const auto& final = *situation.final;
    if (situation.tip->first_height().value == 0)
        sweep_height_ = last_block_until(
            final, deletion_limit(*situation.tip, final, situation.now), sweep_height_);
}

void Values::sweep(const Item& value, const Situation& situation,
                   const Circumstances& circumstances, CopyCheck& check) {
    const auto& tip = *situation.tip;
    auto known = tip.digests.find(value.id);
    const auto transaction = find_transaction(value, known);
    if (!transaction) return;
    const bool is_removed = known && known->is_removed_at(tip.header().iat);
    if ((!known || is_removed) && !circumstances.keeps(value.id, tip) &&
        must_delete(value.id, {*transaction, value.received}, tip, *situation.final,
                    situation.now)) {
        store_.erase_with_note(value);
        due_.erase(value.id);
        return;
    }
    if (is_removed) ++cleared_in_sweep_;
    if (known && known->removed && known->is_erased_by_others)
        ++restricted_in_sweep_.erased_by_others;
    check_copy(value, situation.if_used(std::move(known), value.id, *transaction), situation.now,
               check);
}

void Values::end_sweep() {
    deleted_up_to_ = sweep_height_;
    cleared_ = std::exchange(cleared_in_sweep_, 0);
    restricted_ = std::exchange(restricted_in_sweep_, {});
}

}  // namespace private_data
