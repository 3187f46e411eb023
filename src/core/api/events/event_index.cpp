// SPDX-License-Identifier: Apache-2.0
#include "api/events/event_index.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "api/records/lost.hpp"
#include "api/records/old_blocks.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kIndexedBlocksMax = 16;

/// `seqs` and `finality` change with almost every block, and other events already report that.
bool has_record_events(const ledger::RecordKey& key) {
    return key.collection != "seqs" && key.collection != "finality";
}

}  // namespace

Json transaction_event(const base::EntryId& id, const base::WalletId& wallet, const char* status,
                       bool is_final) {
    return Json::object({{"final", is_final},
                         {"id", id.hex()},
                         {"status", status},
                         {"wallet", base::text(wallet)}});
}

BlockEvents::BlockEvents(const chain::ExecutedBlock& block)
    : id_{block.id()}, height_{block.height()}, body_{block.body} {
    for (const auto& receipt : block.receipts) {
        if (!ledger::is_transaction(receipt)) continue;
        for (const auto& change : receipt.changes)
            if (has_record_events(change.first))
                events_.push_back({Kind::record, &receipt, &change});
        events_.push_back({Kind::transaction, &receipt});
    }
    if (block.height().value > 0) add_protocol_changes(block);
    summarise(block);
    events_.push_back({Kind::block});
}

void BlockEvents::add_protocol_changes(const chain::ExecutedBlock& block) {
    protocol_changes_ = block.body->protocol_changes;
    for (const auto& event : events_) {
        if (event.kind != Kind::record) continue;
        const auto same = protocol_changes_.find(event.change->first);
        if (same != protocol_changes_.end() && same->second == event.change->second)
            protocol_changes_.erase(same);
    }
    for (const auto& change : protocol_changes_)
        if (has_record_events(change.first)) events_.push_back({Kind::record, nullptr, &change});
}

void BlockEvents::summarise(const chain::ExecutedBlock& block) {
    std::set<std::string_view> collections;
    std::int64_t transactions = 0;
    for (const auto& event : events_) {
        if (event.kind == Kind::record) collections.insert(event.change->first.collection);
        if (event.kind == Kind::transaction) ++transactions;
    }
    summary_ = base::write_json(
        Json::object({{"collections", Json::Array(collections.begin(), collections.end())},
                      {"height", block.height().value},
                      {"iat", block.header().iat.seconds},
                      {"id", block.id().hex()},
                      {"transactions", transactions}}));
}

const BlockSubjects& BlockEvents::subjects(const chain::ValidBlock& tip) const {
    if (subjects_) return *subjects_;
    std::vector<const BlockSubjects::Change*> changes;
    for (const auto& event : events_)
        if (event.kind == Kind::record) changes.push_back(event.change);
    const bool needs_state = !changes.empty() && height_ > tip.first_height();
    return subjects_.emplace(
        changes, needs_state ? tip.state_at({height_.value - 1}) : std::nullopt, tip.state);
}

void EventIndex::update(std::shared_ptr<const engine::View> view, std::uint64_t attention) {
    if (view != view_) is_unmined_current_ = false;
    view_ = std::move(view);
    attention_ = attention;
}

const BlockEvents& EventIndex::events_of(base::Height height) {
    const auto known = std::ranges::find(blocks_, view_->tip->id_at(height), &BlockEvents::id);
    if (known == blocks_.end())
        blocks_.emplace_front(read_executed_block(*view_->tip, height));
    else
        blocks_.splice(blocks_.begin(), blocks_, known);
    if (blocks_.size() > kIndexedBlocksMax) blocks_.pop_back();
    return blocks_.front();
}

const std::map<std::uint64_t, EventIndex::UnminedEvent>& EventIndex::unmined() {
    if (!std::exchange(is_unmined_current_, true)) update_unmined();
    return unmined_;
}

void EventIndex::update_unmined() {
    // Entries that are still valid are moved back.  The others remain in these two maps.
    auto was_pending = std::exchange(pending_numbers_, {});
    auto was_lost = std::exchange(lost_numbers_, {});
    const auto add = [&](const base::WalletId& wallet, const Json& data) {
        unmined_.emplace(++last_number_, UnminedEvent{wallet, base::write_json(data)});
        return last_number_;
    };
    for (const auto& lost : *view_->lost) {
        const std::pair key{lost->id, lost->is_lost(*view_->final)};
        if (lost_numbers_.insert(was_lost.extract(key)).inserted) continue;
        auto data =
            transaction_event(lost->id, lost->wallet, key.second ? "lost" : "dropped", false);
        data.set("refusal", *lost_document(*lost, *view_).find("reason"));
        lost_numbers_[key] = add(lost->wallet, data);
    }
    view_->pending.for_each([&](const base::Hash&, const engine::PendingTransaction& tx) {
        if (pending_numbers_.insert(was_pending.extract(tx.id)).inserted) return;
        pending_numbers_[tx.id] =
            add(tx.wallet, transaction_event(tx.id, tx.wallet, "pending", false));
    });
    for (const auto& [id, number] : was_pending) unmined_.erase(number);
    for (const auto& [id, number] : was_lost) unmined_.erase(number);
}

}  // namespace api
