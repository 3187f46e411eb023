// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/lost_transactions.hpp"

#include <algorithm>
#include <utility>

namespace engine {

namespace {

std::string describe(const RemovalReason& why) {
    if (const auto* refusal = std::get_if<base::Refusal>(&why)) {
        const auto& rule = base::rule(refusal->fault);
        return std::string{rule.text} + " (rule " + std::string{rule.number} + ' ' +
               std::string{rule.name} + ')';
    }
    if (std::holds_alternative<DependsOnChange>(why))
        return "it may depend on an earlier one whose outcome has changed";
    // The message of a contract can quote a record, so it does not belong in the log.
    return "refused by the contract; `jotchain tx` shows the reason";
}

base::Hash hash_of_actions(const ledger::Transaction& tx) {
    return base::sha256(base::write_json(base::Json::Array(tx.actions)));
}

}  // namespace

bool LostTransaction::is_lost(const chain::ValidBlock& final) const {
    return final.header().iat > exp || ledger::last_seq(final.state, wallet).seq >= seq;
}

base::Hash LostTransactions::hash_plain_actions(
    const ledger::Transaction& tx, const std::vector<contract::Disclosure>& given) const {
    const auto open = [&](const std::string& digest) -> std::optional<base::Json> {
        if (const auto found = std::ranges::find(given, digest, &contract::Disclosure::digest);
            found != given.end())
            return found->value;
        const auto text =
            read_disclosure_ ? read_disclosure_(ledger::value_id(tx.id, digest)) : std::nullopt;
        if (!text) return std::nullopt;
        const auto disclosure = contract::parse_disclosure(*text);
        return disclosure ? std::optional{disclosure->value} : std::nullopt;
    };
    return base::sha256(base::write_json(contract::reveal(base::Json{tx.actions}, open)));
}

void LostTransactions::replace(LostList list) {
    count_by_wallet_.clear();
    ids_.clear();
    unsent_actions_.clear();
    std::size_t bytes = 0;
    for (const auto& lost : list) {
        ++count_by_wallet_[lost->wallet];
        bytes += lost->token.size();
    }
    while (list.size() > kLostMax || bytes > kLostBytesMax) {
        const auto most = std::ranges::max_element(count_by_wallet_, {},
                                                   [](const auto& entry) { return entry.second; });
        const auto oldest = std::ranges::find(list, most->first, &LostTransaction::wallet);
        bytes -= (*oldest)->token.size();
        list.erase(oldest);
        if (--most->second == 0) count_by_wallet_.erase(most);
    }
    for (const auto& lost : list) {
        ids_.insert(lost->id);
        if (lost->sent_again) continue;
        unsent_actions_.emplace(lost->wallet, lost->actions);
        unsent_actions_.emplace(lost->wallet, lost->plain_actions);
    }
    list_ = std::make_shared<const LostList>(std::move(list));
}

void LostTransactions::block_reverted(const base::EntryId& id, base::Height height) {
    reverted_.insert_or_assign(id, height);
}

void LostTransactions::add(LostTransaction lost) {
    LostList list = *list_;
    append(std::move(lost), list);
    replace(std::move(list));
}

void LostTransactions::append(LostTransaction lost, LostList& list) {
    reverted_.erase(lost.id);
    if (!ids_.insert(lost.id).second)
        std::erase_if(list, [&](const auto& other) { return other->id == lost.id; });
    list.push_back(std::make_shared<const LostTransaction>(std::move(lost)));
}

std::vector<std::string> LostTransactions::add_removed(std::vector<RemovedTransaction> removed,
                                                       const chain::ValidBlock& before,
                                                       const chain::ValidBlock& tip,
                                                       ledger::ValidationCache& cache) {
    if (removed.empty()) return {};
    LostList list = *list_;
    std::vector<std::string> lines;
    for (auto& [token, why] : removed) {
        const auto tx = ledger::parse_tx(token);
        if (!tx) continue;
        const auto sender = cache.wallets.find_by_key(before.state, tx->jws.kid);
        // Not our time: after a restart, the node reads the same blocks and must get the same
        // result.
        auto since = tip.header().iat;
        const auto* refusal = std::get_if<base::Refusal>(&why);
        if (refusal != nullptr && refusal->fault == base::Fault::token_expired)
            since = std::max(since, tx->exp);
        const auto block = reverted_.find(tx->id);
        const auto height = block == reverted_.end() ? std::nullopt : std::optional{block->second};
        LostTransaction lost{.token = token,
                             .id = tx->id,
                             .wallet = sender ? sender->id : base::WalletId{},
                             .seq = tx->seq,
                             .actions = hash_of_actions(*tx),
                             .why = std::move(why),
                             .height = height,
                             .since = since,
                             .sent_again = std::nullopt,
                             .exp = tx->exp,
                             .plain_actions = hash_plain_actions(*tx)};
        lines.push_back(
            "transaction " + tx->id.hex() + " was dropped" +
            (lost.height ? "; it was in block " + std::to_string(lost.height->value) : "") + ": " +
            describe(lost.why));
        append(std::move(lost), list);
    }
    replace(std::move(list));
    return lines;
}

void LostTransactions::chain_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip,
                                     base::Time now, ledger::ValidationCache& cache) {
    clean_up(tip, now);
    if (empty()) return;
    for (const auto* block = &tip; block != &common; block = block->parent.get())
        for (std::size_t i = 0; i < block->receipts.size(); ++i) {
            const auto& receipt = block->receipts[i];
            if (!ledger::is_transaction(receipt) || !has_wallet(receipt.sender)) continue;
            const auto& before = block->parent->state;
            const auto tx = ledger::verify_tx(block->content.entries[i], before, cache);
            if (tx) transaction_seen(**tx, receipt.sender);
        }
}

void LostTransactions::transaction_seen(const ledger::Transaction& tx, const base::WalletId& wallet,
                                        const std::vector<contract::Disclosure>& given) {
    if (!has_wallet(wallet)) return;
    const auto actions = hash_of_actions(tx);
    const auto plain_actions = hash_plain_actions(tx, given);
    if (!ids_.contains(tx.id) && !unsent_actions_.contains({wallet, actions}) &&
        !unsent_actions_.contains({wallet, plain_actions}))
        return;
    LostList list = *list_;
    if (std::erase_if(list, [&](const auto& lost) { return lost->id == tx.id; }) > 0)
        return replace(std::move(list));
    if (std::ranges::any_of(list, [&](const auto& lost) { return lost->sent_again == tx.id; }))
        return;
    const auto same = std::ranges::find_if(list, [&](const auto& lost) {
        return lost->wallet == wallet && !lost->sent_again &&
               (lost->actions == actions || lost->plain_actions == plain_actions);
    });
    if (same == list.end()) return;
    auto changed = **same;
    changed.sent_again = tx.id;
    *same = std::make_shared<const LostTransaction>(std::move(changed));
    replace(std::move(list));
}

void LostTransactions::clean_up(const chain::ValidBlock& tip, base::Time now) {
    std::erase_if(reverted_,
                  [&](const auto& block) { return tip.find_entry(block.first) != nullptr; });
    if (empty()) return;
    LostList list = *list_;
    const auto removed = std::erase_if(list, [&](const auto& lost) {
        return lost->since.seconds + kLostSeconds < now.seconds ||
               tip.find_entry(lost->id) != nullptr;
    });
    if (removed > 0) replace(std::move(list));
}

}  // namespace engine
