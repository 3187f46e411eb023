// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/missing_writes.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <ranges>
#include <string>

#include "ledger/contracts/ownership.hpp"

namespace engine {

namespace {

std::size_t hash_record_key(const ledger::RecordKey& key) {
    constexpr std::hash<std::string> kHash;
    return (31 * kHash(key.collection)) + kHash(key.key);
}

}  // namespace

ExpectedWrites::ExpectedWrites(const ledger::RecordDiff& writes, bool was_in_block)
    : was_in_block_{was_in_block} {
    hashes_.reserve(writes.size());
    for (const auto& key : std::views::keys(writes)) hashes_.push_back(hash_record_key(key));
    std::ranges::sort(hashes_);
}

std::vector<std::size_t> ExpectedWrites::list_missing(const ledger::RecordDiff& writes) const {
    std::vector<std::size_t> missing;
    std::ranges::set_difference(hashes_, ExpectedWrites{writes}.hashes_,
                                std::back_inserter(missing));
    return missing;
}

bool ExpectedWrites::is_contradicted_by(const ledger::Receipt& receipt) const {
    return (was_in_block_ || receipt.status != contract::Status::applied) &&
           !list_missing(receipt.changes).empty();
}

void ExpectedWrites::follow(const ledger::Receipt& receipt) {
    ExpectedWrites now{receipt.changes};
    if (was_in_block_ && !hashes_.empty())
        std::erase_if(hashes_,
                      [&](auto hash) { return !std::ranges::binary_search(now.hashes_, hash); });
    else
        *this = std::move(now);
}

void MissingWrites::add_result(const base::WalletId& sender,
                               const std::optional<ExpectedWrites>& expected,
                               const ledger::Receipt& receipt) {
    if (expected ? expected->is_contradicted_by(receipt)
                 : receipt.status != contract::Status::applied)
        add(sender, expected, receipt.changes);
}

void MissingWrites::add_dropped(const base::WalletId& sender,
                                const std::optional<ExpectedWrites>& expected) {
    dropped_.insert(sender);
    add(sender, expected, {});
}

void MissingWrites::add(const base::WalletId& sender, const std::optional<ExpectedWrites>& expected,
                        const ledger::RecordDiff& writes) {
    senders_.insert(sender);
    if (!expected) {
        unknown_.insert(sender);
        return;
    }
    for (const auto hash : expected->list_missing(writes))
        if (expected->was_in_block_)
            for_all_.insert(hash);
        else
            for_sender_.emplace(sender, hash);
}

bool MissingWrites::concerns(const base::WalletId& wallet) const {
    return !for_all_.empty() || senders_.contains(wallet);
}

bool MissingWrites::is_mistaken(const base::WalletId& sender, const ledger::RecordKey& key,
                                const contract::RecordView& state) const {
    const auto hash = hash_record_key(key);
    return (unknown_.contains(sender) || for_all_.contains(hash) ||
            for_sender_.contains({sender, hash})) &&
           state.get(key) && has_records_of_users(state, key.collection);
}

bool has_records_of_users(const contract::RecordView& state, const std::string& collection) {
    if (contract::is_protocol_collection(collection)) return false;
    const auto owner = ledger::find_collection_owner(state, collection);
    return !owner || collection != owner->contract + "_index";
}

}  // namespace engine
