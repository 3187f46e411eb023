// SPDX-License-Identifier: Apache-2.0
// How new transactions and votes travel.
//
// No peer has a transaction that a client has just submitted, so the node pushes it: it sends the
// token without a request.  A peer may already have a transaction that came from another peer, so
// the node only announces its id.  Both wait in a GossipBatch until Driver asks for them.  Votes
// are announced at once.
#include <algorithm>
#include <utility>

#include "engine/answers.hpp"
#include "engine/engine.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

/// Returns true if no honest node sends a token that breaks this rule.
bool is_hostile(Fault fault) {
    const auto& rule = base::rule(fault);
    return rule.retry == base::Retry::never && rule.chapter <= base::Chapter::blocks;
}

bool is_vote_token(const std::string& token) {
    const auto header = jose::peek_header(token);
    return header && header->typ == jose::Typ::vote;
}

}  // namespace

/// A peer with another head could refuse a transaction that depends on our last block.  No budget
/// pays for pushed bytes, so only a few strangers get them.
std::vector<wire::PeerId> Engine::push_targets(const base::BlockId& head) const {
    std::vector<wire::PeerId> targets;
    std::int64_t strangers = 0;
    for (const auto peer : peers_.with_head(head))
        if (wallets_.wallet_of(peer) || ++strangers <= wire::kPushedStrangers)
            targets.push_back(peer);
    return targets;
}

Effects Engine::take_gossip() {
    send_batch(chain_.tip()->id());
    return std::exchange(effects_, {});
}

void Engine::send_batch(const base::BlockId& head) {
    if (batch_.empty()) return;
    const auto batch = std::exchange(batch_, {});
    const auto targets = push_targets(head);
    if (!targets.empty())
        for (auto& part : answer(wire::Get{batch.pushed()}, pool_, chain_))
            push_each(targets, std::move(part));
    const auto is_pending = [this](const base::EntryId& id) { return pool_.find(id) != nullptr; };
    for (const auto peer : peers_.ready()) {
        const bool is_target = std::ranges::binary_search(targets, peer);
        for (auto& ids : batch.announcements(peer, is_target, is_pending))
            send(peer, std::move(ids));
    }
}

void Engine::gossip_submitted(const base::EntryId& id, const TokenSubmitted& event) {
    if (event.disclosures.empty())
        batch_.push(id, event.token.size());
    else
        batch_.announce(id, std::nullopt);  // the readers have got it with the private values
    const auto& pending = *pool_.find(id);
    add_early_transactions(pending.wallet, pending.seq + 1);
}

void Engine::on_message(wire::PeerId from, const wire::Inv& message) {
    wire::Get wanted;
    for (const auto& id : message.ids)
        if (find_entry(id, pool_, chain_) == nullptr && chain_.tip()->find_entry(id) == nullptr &&
            !pool_.has_failed(id, now_))
            wanted.ids.push_back(id);
    if (!wanted.ids.empty()) send(from, wanted);
}

void Engine::on_message(wire::PeerId from, const wire::Get& message) {
    for (auto& part : answer(message, pool_, chain_)) send(from, std::move(part));
}

void Engine::on_message(wire::PeerId from, wire::Entries message) {
    if (!has_relay_space(from)) {
        relay_.remove_peer(from);
        sync_.want_headers(from);
    }
    // The pool would only delay the next block by executing its entries.
    const auto* announced = relay_.find(from);
    const bool awaits_next_block = announced != nullptr &&
                                   announced->claim == Relay::Claim::valid &&
                                   may_forward(announced->block.token);
    std::vector<base::EntryId> new_votes;
    for (auto& token : message.tokens) {
        const base::EntryId id{base::sha256(token)};
        if (!awaits_next_block || !relay_.lacks(from, id))
            if (const auto added = add_entry_of_peer(id, token, from, new_votes); !added)
                return disconnect(from, added.error());
        if (!relay_.add_entry(from, id, std::move(token)))
            return disconnect(from, Fault::block_too_large);
    }
    send_ids(std::move(new_votes), from);
    complete_block(from);
}

base::RuleResult<void> Engine::add_entry_of_peer(const base::EntryId& id, const std::string& token,
                                                 wire::PeerId from,
                                                 std::vector<base::EntryId>& new_votes) {
    if (pool_.find(id) != nullptr || pool_.has_failed(id, now_)) return {};
    if (!is_vote_token(token)) return add_transaction_of_peer(token, from);
    const auto is_new = add_vote(token);
    if (!is_new && base::rule(is_new.fault()).retry == base::Retry::never) return is_new.error();
    if (!is_new || !*is_new) return {};
    new_votes.push_back(id);
    work_.useful_bytes += std::ssize(token);
    return {};
}

base::RuleResult<void> Engine::add_transaction_of_peer(const std::string& token,
                                                       wire::PeerId from) {
    const auto outcome = pool_.add(token, now_, cache_);
    if (const auto* why = std::get_if<Refusal>(&outcome)) {
        if (is_hostile(why->fault)) return *why;
        if (why->fault == Fault::seq_gap) keep_early_transaction(token, from);
    }
    if (const auto* receipt = std::get_if<ledger::Receipt>(&outcome))
        if (const auto tx = ledger::verify_tx(token, chain_.tip()->state, cache_))
            early_transactions_.drop_after(receipt->sender, (*tx)->seq, now_);
    const auto* added = std::get_if<Pool::Added>(&outcome);
    if (added == nullptr || !added->is_new) return {};
    batch_.announce(added->id, from);
    work_.useful_bytes += std::ssize(token);
    const auto& pending = *pool_.find(added->id);
    add_early_transactions(pending.wallet, pending.seq + 1);
    return {};
}

void Engine::keep_early_transaction(const std::string& token, wire::PeerId from) {
    const auto& state = chain_.tip()->state;
    const auto tx = ledger::verify_tx(token, state, cache_);
    if (!tx) return;
    if (const auto sender = cache_.wallets.find_by_key(state, (*tx)->jws.kid))
        early_transactions_.add(sender->id, (*tx)->seq, {token, from}, now_);
}

void Engine::add_early_transactions(base::WalletId wallet, std::int64_t seq) {
    while (const auto next = early_transactions_.take(wallet, seq++, now_)) {
        const auto outcome = pool_.add(next->token, now_, cache_);
        const auto* added = std::get_if<Pool::Added>(&outcome);
        if (added == nullptr) return early_transactions_.drop_after(wallet, seq - 1, now_);
        if (added->is_new) batch_.announce(added->id, next->from);
    }
}

void Engine::add_early_transactions_after_block() {
    for (const auto& wallet : early_transactions_.wallets())
        add_early_transactions(wallet, ledger::last_seq(chain_.tip()->state, wallet).seq + 1);
}

}  // namespace engine
