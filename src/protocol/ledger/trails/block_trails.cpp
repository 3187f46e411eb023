// SPDX-License-Identifier: Apache-2.0
#include "ledger/trails/block_trails.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

#include "base/hash.hpp"

namespace ledger {

namespace {

constexpr std::int64_t kSeedsPerBeat = 10'000;

void append_entry(TrailHead& head, TrailEntry& entry) {
    entry.number = head.count + 1;
    head.add(base::sha256(write_label(entry)), base::sha256(write_body(entry)));
}

/// `seed` has the members that all seeds share.
TrailHeads hash_seeds(const State& state, TrailEntry seed, const std::function<void()>& beat) {
    TrailHeads heads;
    std::int64_t records = 0;
    state.for_each_from({}, [&](auto collection, auto key, auto text) {
        if (++records % kSeedsPerBeat == 0 && beat) beat();
        if (!has_trail(collection, key)) return true;
        auto head = heads.find(collection);
        if (head == heads.end())
            head = heads.emplace(collection, TrailHead::start(collection)).first;
        seed.collection = collection;
        seed.key = key;
        seed.value = text;
        append_entry(head->second, seed);
        return true;
    });
    return heads;
}

}  // namespace

void BlockTrails::begin(const base::BlockId& parent, base::Time parent_time,
                        std::string_view signature, Overlay& changes, ValidationCache& cache) {
    if (parent_.get(trails_beginning_key())) return;
    const base::Height height{height_.value - 1};
    if (!cache.seeds.contains(parent)) {
        const TrailEntry seed{.collection = {},
                              .height = height,
                              .time = parent_time,
                              .secret = base::sha256(signature)};
        cache.seeds.emplace(parent, hash_seeds(parent_, seed, cache.beat));
    }
    for (const auto& [name, head] : cache.seeds.at(parent)) trails_[name] = {head};
    changes.put(trails_beginning_key(),
                base::Json::object({{"height", height.value}, {"iat", parent_time.seconds}}));
}

void BlockTrails::add(const Receipt& receipt, const contract::RecordView& before) {
    const auto& authorship = receipt.authorship;
    const auto transaction = receipt.id.hex();
    const auto wallet = base::text(receipt.sender);
    const auto approvals = write_approvals(authorship);
    const auto proposer = authorship.proposer ? base::text(*authorship.proposer) : "";
    const TrailEntry common{.collection = {},
                            .height = height_,
                            .time = time_,
                            .secret = authorship.secret,
                            .transaction = transaction,
                            .wallet = wallet,
                            .approvals = approvals,
                            .proposer = proposer};
    for (const auto& [record, text] : receipt.changes) {
        if (!has_trail(record.collection, record.key)) continue;
        const auto old = before.get(record);
        if (old == text) continue;
        const auto actions = write_actions(authorship, record);
        auto entry = common;
        if (old) entry.owner_before = find_owner(*old);
        entry.value = text;
        entry.actions = actions;
        add_entry(entry, record, receipt.id);
    }
    for (const auto& action : authorship.actions)
        for (const auto& erasure : action.erasures) {
            const auto actions = write_actions(action);
            const auto erased = write_erased(erasure);
            auto entry = common;
            entry.owner_before = erasure.owner;
            entry.erased = erased;
            entry.actions = actions;
            add_entry(entry, erasure.record, receipt.id);
        }
}

void BlockTrails::add_entry(TrailEntry entry, const contract::RecordKey& record,
                            const base::EntryId& id) {
    const auto [trail, is_new] = trails_.try_emplace(record.collection);
    if (is_new) trail->second.head = read_trail_head(parent_, record.collection);
    trail->second.last_transaction = id;
    entry.collection = record.collection;
    entry.key = record.key;
    append_entry(trail->second.head, entry);
}

void BlockTrails::finish(Overlay& changes, std::vector<Receipt>& receipts) const {
    for (const auto& [name, trail] : trails_) {
        changes.put(trail_key(name), trail.head.to_json());
        const auto receipt = std::ranges::find(receipts.rbegin(), receipts.rend(),
                                               trail.last_transaction, &Receipt::id);
        if (receipt != receipts.rend()) receipt->trails.emplace(name, trail.head);
    }
}

}  // namespace ledger
