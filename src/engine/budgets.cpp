// SPDX-License-Identifier: Apache-2.0
#include "engine/budgets.hpp"

#include <algorithm>
#include <utility>

namespace engine {

namespace {

bool is_question(const wire::Message& message) {
    return std::holds_alternative<wire::Get>(message) ||
           std::holds_alternative<wire::GetHeaders>(message) ||
           std::holds_alternative<wire::GetBlocks>(message);
}

}  // namespace

void Budgets::add_peer(wire::PeerId peer, const std::string& address, std::int64_t now_ms) {
    if (!accounts_.contains(address) && accounts_.size() >= kAccountsMax)
        remove_idle_accounts(now_ms);
    const auto full = base::Bucket{kBudgetPerSecond, kBudgetBurst, now_ms};
    Account& account = accounts_.try_emplace(address, Account{full}).first->second;
    if (peers_.try_emplace(peer, Peer{&account, {}, {}}).second) ++account.peers;
}

void Budgets::remove_peer(wire::PeerId peer) {
    const auto found = peers_.find(peer);
    if (found == peers_.end()) return;
    --found->second.account->peers;
    peers_.erase(found);
    std::erase(delayed_, peer);
}

/// Removing a full account loses nothing, because a new one is full too.  If there are still too
/// many, all accounts without peers are removed.  Only an attacker with thousands of addresses can
/// cause that, and accounts do not limit such an attacker anyway.
void Budgets::remove_idle_accounts(std::int64_t now_ms) {
    const auto is_idle = [](const auto& entry) { return entry.second.peers == 0; };
    std::erase_if(accounts_, [&](const auto& entry) {
        return is_idle(entry) && entry.second.credit.full(now_ms);
    });
    if (accounts_.size() >= kAccountsMax) std::erase_if(accounts_, is_idle);
}

std::optional<PeerMessage> Budgets::receive(PeerMessage message, std::int64_t now_ms) {
    const auto found = peers_.find(message.peer);
    if (found == peers_.end() || !is_question(message.message)) return message;
    Peer& peer = found->second;
    const bool is_delayed = std::ranges::find(delayed_, message.peer) != delayed_.end();
    if (!is_delayed && peer.account->credit.wait_ms(1, now_ms) == 0) {
        charge(message.peer, kQuestionCost, now_ms);
        return message;
    }
    ++delayed_count_;
    if (!is_delayed) delayed_.push_back(message.peer);
    if (auto* get = std::get_if<wire::Get>(&message.message)) {
        const auto free = wire::kIdsMax - peer.wanted.size();
        get->ids.resize(std::min(free, get->ids.size()));
        peer.wanted.insert(peer.wanted.end(), get->ids.begin(), get->ids.end());
    } else {
        peer.question = std::move(message.message);
    }
    return std::nullopt;
}

std::optional<PeerMessage> Budgets::next(std::int64_t now_ms) {
    const auto found = std::ranges::find_if(delayed_, [&](wire::PeerId id) {
        return peers_.at(id).account->credit.wait_ms(1, now_ms) == 0;
    });
    if (found == delayed_.end()) return std::nullopt;
    const auto id = *found;
    delayed_.erase(found);
    charge(id, kQuestionCost, now_ms);
    Peer& peer = peers_.at(id);
    if (peer.question) {
        PeerMessage next{id, std::move(*peer.question)};
        peer.question.reset();
        if (!peer.wanted.empty()) delayed_.push_back(id);
        return next;
    }
    std::ranges::sort(peer.wanted);  // several messages may have asked for the same entry
    const auto rest = std::ranges::unique(peer.wanted);
    peer.wanted.erase(rest.begin(), rest.end());
    return PeerMessage{id, wire::Get{std::exchange(peer.wanted, {})}};
}

void Budgets::charge(wire::PeerId peer, std::size_t bytes, std::int64_t now_ms) {
    const auto found = peers_.find(peer);
    if (found != peers_.end())
        found->second.account->credit.overdraw(static_cast<std::int64_t>(bytes), now_ms);
}

std::optional<std::int64_t> Budgets::wait_ms(std::int64_t now_ms) const {
    std::optional<std::int64_t> shortest;
    for (const auto id : delayed_) {
        const auto wait = peers_.at(id).account->credit.wait_ms(1, now_ms);
        shortest = std::min(shortest.value_or(wait), wait);
    }
    return shortest;
}

}  // namespace engine
