// SPDX-License-Identifier: Apache-2.0
#include "private_data/values.hpp"

#include "ledger/limits.hpp"

namespace private_data {

using base::Json;

namespace {

constexpr int kValuesPerSweep = 2'000;
/// After this time, no block can contain a transaction that was valid before.
constexpr std::int64_t kUnusedSeconds = ledger::kTxLifetimeMax + 60 * 60;

std::string saved_text(const StoredValue& value) {
    return base::write_json(Json::object({{"disclosure", value.disclosure},
                                          {"only_here", value.is_only_here},
                                          {"received", value.origin.received.seconds},
                                          {"transaction", value.origin.transaction.hex()}}));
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
    if (tip.digests.find(id) != nullptr) {
        const auto* value = final.digests.find(id);
        return value && value->removed && *value->removed <= limit;
    }
    // No record has had the value: its transaction has failed, has not stored it, or was lost.
    if (const auto* entry = final.find_entry(origin.transaction))
        return final.summary_at(entry->height).header().iat <= limit;
    // If an older block has the transaction, this time is later than that of the block.
    return origin.received.seconds + kUnusedSeconds < std::min(final.header().iat, limit).seconds;
}

void Values::restore(const ValueId& id, const Json& saved) {
    put(id, {{*base::id_from_hex<base::EntryId>(*saved.find("transaction")->string()),
              {*saved.find("received")->integer()}},
             *saved.find("disclosure")->string(),
             *saved.find("only_here")->boolean()});
}

void Values::add(const ValueId& id, StoredValue value, Writes& writes) {
    if (ids_.contains(id)) return;
    writes.emplace_back(id.hash, saved_text(value));
    put(id, std::move(value));
}

void Values::mark_copied(const ValueId& id, Writes& writes) {
    if (!only_here_.contains(id)) return;
    auto value = *find(id);
    value.is_only_here = false;
    writes.emplace_back(id.hash, saved_text(value));
    put(id, std::move(value));
}

void Values::put(const ValueId& id, StoredValue value) {
    ids_.insert(id);
    if (value.is_only_here)
        only_here_.insert(id);
    else
        only_here_.erase(id);
    values_ = values_.put(id.hash, std::move(value));
}

void Values::sweep(const Situation& situation, Writes& writes) {
    const auto& tip = *situation.tip;
    const auto& final = *situation.final;
    if (tip.first_height().value > 0) return;
    if (next_swept_ == ValueId{})
        sweep_height_ =
            last_block_until(final, deletion_limit(tip, final, situation.now), sweep_height_);
    auto next = ids_.lower_bound(next_swept_);
    for (int left = kValuesPerSweep; left > 0 && next != ids_.end(); --left) {
        const auto id = *next++;
        if (!must_delete(id, find(id)->origin, tip, final, situation.now)) {
            if (const auto* value = tip.digests.find(id); value && value->removed)
                ++cleared_in_sweep_;
            // No node accepts a copy of a replaced value, so nobody should wait for one.
            if (const auto* value = final.digests.find(id); value && value->removed)
                mark_copied(id, writes);
            continue;
        }
        writes.emplace_back(id.hash, std::nullopt);
        values_ = values_.erase(id.hash);
        only_here_.erase(id);
        ids_.erase(id);
    }
    next_swept_ = next == ids_.end() ? ValueId{} : *next;
    if (next != ids_.end()) return;
    deleted_up_to_ = sweep_height_;
    cleared_ = std::exchange(cleared_in_sweep_, 0);
}

}  // namespace private_data
