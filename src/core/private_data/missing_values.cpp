// SPDX-License-Identifier: Apache-2.0
#include "private_data/missing_values.hpp"

#include <algorithm>

#include "wire/messages.hpp"

namespace private_data {

namespace {

constexpr int kAttemptsPerDoubling = 8;

}  // namespace

void MissingValues::check(const ValueId& id) {
    const auto value = own_ && !values_.find(id) ? tip_->digests.find(id) : std::nullopt;
    if (!value || value->is_removed_at(tip_->header().iat) || !may_read(*own_, *value))
        remove(id);
    else if (missing_.size() == max_ && !missing_.contains(id))
        needs_search_ = true;
    else if (missing_.emplace(id, Schedule{}).second)
        queue_.emplace(base::Time{}, id);
}

void MissingValues::update(const chain::ValidBlockPtr& tip,
                           std::shared_ptr<const ledger::Wallet> own) {
    const auto old_tip = std::exchange(tip_, tip);
    if (own && readable_collections(*own).empty()) own = nullptr;
    const bool has_same_rights = reading_rights(own.get()) == reading_rights(own_.get());
    own_ = std::move(own);
    const auto fork = old_tip ? chain::common_ancestor(*old_tip, *tip).height() : base::Height{};
    const auto is_in_memory = [&](const chain::ValidBlockPtr& end) {
        return end && (end->height() == fork || end->ancestor(fork.next()) != nullptr);
    };
    if (!own_ || !has_same_rights || !is_in_memory(old_tip) || !is_in_memory(tip)) {
        missing_.clear();
        queue_.clear();
        next_searched_.reset();
        needs_search_ = own_ != nullptr;
        return;
    }
    const auto check_change = [&](const ledger::DigestChange& change, const base::EntryId& tx) {
        using enum ledger::DigestChange::Kind;
        // A record can keep a value that it has at neither end.
        if (change.kind == written || change.kind == reason)
            check(ledger::value_id(tx, change.digest));
        if (change.kind != moved && change.kind != removed) return;
        for (const auto* end : {old_tip.get(), tip.get()})
            if (const auto id = end->digests.find_id(change.record, change.digest)) check(*id);
    };
    for (const auto* block : {old_tip.get(), tip.get()})
        for (; block != nullptr && block->height() > fork; block = block->parent.get())
            for (const auto& receipt : block->receipts)
                for (const auto& change : receipt.digests) check_change(change, receipt.id);
}

void MissingValues::drop_undelivered(std::size_t kept) {
    auto at = missing_.begin();
    while (missing_.size() > kept && at != missing_.end())
        if (const auto& [id, schedule] = *at++; schedule.attempts > kAttemptsPerDoubling) {
            remove(ValueId{id});
            needs_search_ = true;
        }
    may_have_undelivered_ = at != missing_.end();
}

void MissingValues::continue_search() {
    if (!next_searched_ && std::exchange(needs_search_, false)) next_searched_ = ValueId{};
    if (!next_searched_) return;
    const auto step = max_ / 4;
    if (may_have_undelivered_) drop_undelivered(max_ - step);
    if (missing_.size() + step > max_) return;
    auto ids = tip_->digests.list_values(*next_searched_, step + 1);
    next_searched_ = ids.size() > step ? std::optional{ids.back()} : std::nullopt;
    ids.resize(std::min(ids.size(), step));
    for (const auto& id : ids) check(id);
}

void MissingValues::remove(const ValueId& id) {
    if (const auto old = missing_.extract(id)) queue_.erase({old.mapped().due, id});
}

void MissingValues::ask_again() {
    queue_.clear();
    for (auto& [id, schedule] : missing_) {
        schedule = {};
        queue_.emplace(schedule.due, id);
    }
}

const ValueId* MissingValues::first_due(base::Time now) const {
    return queue_.empty() || queue_.begin()->first > now ? nullptr : &queue_.begin()->second;
}

std::vector<ValueId> MissingValues::take_due(base::Time now) {
    constexpr int kDoublingsMax = 7;
    // The clock was set back.
    while (!queue_.empty() && queue_.rbegin()->first.seconds > now.seconds + (2 << kDoublingsMax)) {
        const auto id = queue_.extract(std::prev(queue_.end())).value().second;
        queue_.emplace(missing_.at(id).due = now, id);
    }
    std::vector<ValueId> ids;
    while (ids.size() < wire::kPrivateItemsMax && first_due(now)) {
        const auto id = queue_.begin()->second;
        if (missing_.at(id).attempts > 0) check(id);  // a kept value may have ended since
        if (!missing_.contains(id)) continue;
        queue_.erase(queue_.begin());
        auto& schedule = missing_.at(id);
        const auto doublings = std::min(schedule.attempts++ / kAttemptsPerDoubling, kDoublingsMax);
        if (schedule.attempts > kAttemptsPerDoubling) may_have_undelivered_ = true;
        schedule.due = {now.seconds + (2 << doublings)};
        queue_.emplace(schedule.due, id);
        ids.push_back(id);
    }
    return ids;
}

}  // namespace private_data
