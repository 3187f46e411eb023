// SPDX-License-Identifier: Apache-2.0
#include "engine/gossip/entry_gossip.hpp"

#include <utility>

#include "engine/peers/answers.hpp"

namespace engine {

using base::Fault;

void EntryGossip::receive(wire::PeerId from, const wire::Inv& message) {
    wire::Get wanted;
    for (const auto& id : message.ids)
        if (pool_.find(id) == nullptr && !chain_.votes().contains(id) &&
            chain_.tip()->find_entry(id) == nullptr && !pool_.has_failed(id, now_))
            wanted.ids.push_back(id);
    if (!wanted.ids.empty()) outbox_.send(from, wanted);
}

void EntryGossip::receive(wire::PeerId from, const wire::Get& message) {
    for (auto& part : answer(message, pool_, chain_)) outbox_.send(from, std::move(part));
}

void EntryGossip::receive(wire::PeerId from, wire::Entries message,
                          const std::vector<base::EntryId>& ids) {
    // The pool would only delay the next block by executing its entries.
    const bool awaits_next_block = blocks_.begin_entries(from);
    std::vector<base::EntryId> new_votes;
    for (std::size_t index = 0; auto& token : message.tokens) {
        const auto id = ids.empty() ? base::EntryId{base::sha256(token)} : ids.at(index++);
        if (!awaits_next_block || !relay_.lacks(from, id))
            if (const auto added = add_entry(id, token, from, new_votes); !added)
                return connections_.disconnect(from, added.error());
        if (!relay_.add_entry(from, id, std::move(token)))
            return connections_.disconnect(from, Fault::block_too_large);
    }
    connections_.relay_votes(std::move(new_votes), from);
    blocks_.complete_block(from);
}

void EntryGossip::send_list(wire::PeerId peer) {
    auto list = list_entries(pool_, chain_);
    if (connections_.holds_transactions())
        has_held_list_ |= std::erase_if(list.ids, [this](const auto& id) {
                              return pool_.find(id) != nullptr;
                          }) > 0;
    if (!list.ids.empty()) outbox_.send(peer, list);
}

void EntryGossip::send_held_lists() {
    if (!has_held_list_ || connections_.holds_transactions()) return;
    has_held_list_ = false;
    for (const auto peer : connections_.peers().ready()) send_list(peer);
}

base::RuleResult<void> EntryGossip::add_entry(const base::EntryId& id, const std::string& token,
                                              wire::PeerId from,
                                              std::vector<base::EntryId>& new_votes) {
    if (pool_.find(id) != nullptr || pool_.has_failed(id, now_)) return {};
    if (!ledger::is_vote_token(token)) return transactions_.add_from_peer(token, id, from);
    const auto is_new = updates_.add_vote(token);
    if (!is_new && base::rule(is_new.fault()).retry == base::Retry::never) return is_new.error();
    if (!is_new || !*is_new) return {};
    new_votes.push_back(id);
    outbox_.work().useful_bytes += std::ssize(token);
    return {};
}

}  // namespace engine
