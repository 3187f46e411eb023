// SPDX-License-Identifier: Apache-2.0
#include "private_data/values.hpp"

#include "ledger/limits.hpp"

namespace private_data {

using base::Json;

namespace {

constexpr int kValuesPerSweep = 2'000;
/// After this time, no block can contain a transaction that was valid before.
constexpr std::int64_t kUnusedSeconds = ledger::kTxLifetimeMax + 60 * 60;

constexpr std::int64_t kSaveConfirmationsSeconds = 60 * 60;

/// `only_here` is for older programs.
std::string saved_text(const StoredValue& value) {
    auto saved = Json::object({{"disclosure", value.disclosure},
                               {"only_here", value.is_only_here},
                               {"received", value.origin.received.seconds},
                               {"transaction", value.origin.transaction.hex()}});
    if (const auto& copy = value.copy)
        saved.set("copy", Json::object({{"confirmed", copy->confirmed.seconds},
                                        {"keeper", copy->keeper.hex()},
                                        {"kind", static_cast<std::int64_t>(copy->kind)},
                                        {"opener", copy->opener.hex()}}));
    return base::write_json(saved);
}

std::optional<Copy> read_copy(const Json* saved) {
    if (saved == nullptr) return std::nullopt;
    return Copy{static_cast<Copy::Kind>(*saved->find("kind")->integer()),
                *base::id_from_hex<base::WalletId>(*saved->find("keeper")->string()),
                {*saved->find("confirmed")->integer()},
                *base::id_from_hex<wire::ReaderId>(*saved->find("opener")->string())};
}

void set_member(std::set<ValueId>& ids, const ValueId& id, bool is_member) {
    if (is_member)
        ids.insert(id);
    else
        ids.erase(id);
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
    const auto copy = read_copy(saved.find("copy"));
    put(id, {{*base::id_from_hex<base::EntryId>(*saved.find("transaction")->string()),
              {*saved.find("received")->integer()}},
             *saved.find("disclosure")->string(),
             copy,
             !copy || *saved.find("only_here")->boolean()});
}

void Values::restore_confirmations(const Json& saved) {
    for (const auto& entry : *saved.find("confirmations")->array())
        saved_oldest_[*base::id_from_hex<base::WalletId>(*entry.find("keeper")->string())] = {
            *entry.find("oldest")->integer()};
}

void Values::add(const ValueId& id, StoredValue value, Writes& writes) {
    if (ids_.contains(id)) return;
    writes.emplace_back(id.hash, saved_text(value));
    put(id, std::move(value));
}

void Values::confirm(const ValueId& id, const Copy& copy, bool counts, Writes& writes) {
    auto value = *find(id);
    const auto old = std::exchange(value.copy, copy);
    const bool is_same =
        old && old->kind == copy.kind && old->keeper == copy.keeper && old->opener == copy.opener;
    if (old && !is_same && !value.is_only_here) {
        const bool is_better =
            copy.confirmed.seconds >= old->confirmed.seconds + kAskOthersSeconds ||
            copy.keeper == old->keeper || copy.kind < old->kind;
        if (!counts || !is_better) return;
    }
    value.is_only_here = !counts;
    if (!is_same) writes.emplace_back(id.hash, saved_text(value));
    put(id, std::move(value));
}

void Values::put(const ValueId& id, StoredValue value) {
    ids_.insert(id);
    set_only_here(id, value.origin.received, value.is_only_here);
    set_member(due_, id, value.is_only_here);
    values_ = values_.put(id.hash, std::move(value));
}

void Values::check_copy(const ValueId& id, const Situation& situation, CopyCheck& check,
                        Writes& writes) {
    const auto& stored = *find(id);
    const auto* used = situation.find_used(id, stored.origin.transaction);
    auto copy = stored.copy;
    if (const auto saved = copy ? saved_oldest_.find(copy->keeper) : saved_oldest_.end();
        saved != saved_oldest_.end())
        copy->confirmed = std::max(copy->confirmed, saved->second);
    const bool is_old =
        copy && situation.now.seconds >= copy->confirmed.seconds + kAskKeeperSeconds;
    // No node confirms a value that is not used, so its copy would stay the oldest one.
    const bool forgets_copy = is_old && used == nullptr;
    if (forgets_copy) copy.reset();
    const bool is_only_here = !copy || (used ? !check.counts(*copy, *used) : stored.is_only_here);
    if (forgets_copy || is_only_here != stored.is_only_here ||
        (copy && copy->confirmed != stored.copy->confirmed)) {
        StoredValue changed{stored.origin, stored.disclosure, copy, is_only_here};
        if (forgets_copy) writes.emplace_back(id.hash, saved_text(changed));
        put(id, std::move(changed));
    }
    set_only_here(id, find(id)->origin.received, used != nullptr && is_only_here);
    set_member(due_, id, used != nullptr && (is_only_here || is_old));
    if (used != nullptr && !used->organisations.empty()) {
        auto& counts = restricted_in_sweep_;
        auto& saved =
            copy && check.needs_backup(*copy) ? counts.need_backup : counts.with_second_node;
        ++(is_only_here ? counts.only_here : saved);
    }
    if (!copy) return;
    auto& oldest = oldest_in_sweep_.try_emplace(copy->keeper, copy->confirmed).first->second;
    oldest = std::min(oldest, copy->confirmed);
}

void Values::set_only_here(const ValueId& id, base::Time received, bool is_only_here) {
    set_member(only_here_, id, is_only_here);
    set_member(since_backup_, id, is_only_here && backup_time_ && received >= *backup_time_);
}

void Values::set_backup_time(std::optional<base::Time> time) {
    if (std::exchange(backup_time_, time) == time) return;
    since_backup_.clear();
    for (const auto& id : only_here_)
        if (time && find(id)->origin.received >= *time) since_backup_.insert(id);
}

void Values::save_confirmations(Writes& writes) {
    auto oldest = std::exchange(oldest_in_sweep_, {});
    const auto has_advanced = [this](const auto& entry) {
        const auto saved = saved_oldest_.try_emplace(entry.first, entry.second).first;
        return entry.second.seconds >= saved->second.seconds + kSaveConfirmationsSeconds;
    };
    if (std::ranges::none_of(oldest, has_advanced)) return;
    Json::Array list;
    for (const auto& [keeper, time] : oldest)
        list.push_back(Json::object({{"keeper", keeper.hex()}, {"oldest", time.seconds}}));
    writes.emplace_back(base::sha256("confirmations"),
                        base::write_json(Json::object({{"confirmations", std::move(list)}})));
    saved_oldest_ = std::move(oldest);
}

void Values::sweep(const Situation& situation, const Circumstances& circumstances, CopyCheck& check,
                   Writes& writes) {
    const auto& tip = *situation.tip;
    const auto& final = *situation.final;
    if (next_swept_ == ValueId{} && tip.first_height().value == 0)
        sweep_height_ =
            last_block_until(final, deletion_limit(tip, final, situation.now), sweep_height_);
    auto next = ids_.lower_bound(next_swept_);
    for (int left = kValuesPerSweep; left > 0 && next != ids_.end(); --left) {
        const auto id = *next++;
        if (circumstances.keeps(id, tip) ||
            !must_delete(id, find(id)->origin, tip, final, situation.now)) {
            if (const auto* value = tip.digests.find(id); value && value->removed)
                ++cleared_in_sweep_;
            check_copy(id, situation, check, writes);
            continue;
        }
        writes.emplace_back(id.hash, std::nullopt);
        values_ = values_.erase(id.hash);
        for (auto* ids : {&only_here_, &since_backup_, &due_, &ids_}) ids->erase(id);
    }
    next_swept_ = next == ids_.end() ? ValueId{} : *next;
    if (next != ids_.end()) return;
    deleted_up_to_ = sweep_height_;
    cleared_ = std::exchange(cleared_in_sweep_, 0);
    restricted_ = std::exchange(restricted_in_sweep_, {});
    save_confirmations(writes);
}

}  // namespace private_data
