// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/scheduler.hpp"

#include <algorithm>
#include <utility>

#include "ledger/tokens/link_token.hpp"

namespace engine {

namespace {

constexpr std::size_t kFirstMessageBytesMax = ledger::kLinkTokenBytesMax + 64;
// Microseconds, like the prices in wire/peer_limits.hpp.
constexpr std::int64_t kArchiveReadPrice = 30;
constexpr std::int64_t kArchiveKibPrice = 3;

}  // namespace

std::int64_t Work::duration() const {
    return wire::kMessagePrice + received_bytes * wire::kReceivedKibPrice / 1'024 +
           sent_bytes * wire::kSentKibPrice / 1'024 + signatures * wire::kSignaturePrice +
           failed_gas * wire::kThousandGasPrice / 1'000 +
           snapshot_offers * wire::kSnapshotOfferPrice + archive_reads * kArchiveReadPrice +
           archive_bytes * kArchiveKibPrice / 1'024;
}

std::int64_t Work::price() const {
    if (useful_bytes == 0) return duration();
    if (useful_bytes >= received_bytes) return 0;
    return duration() * (received_bytes - useful_bytes) / received_bytes;
}

void Scheduler::Turns::add(const std::string& name, wire::PeerId peer) {
    auto& peers = waiting_[name];
    if (peers.empty()) order_.push_back(name);
    peers.push_back(peer);
}

void Scheduler::Turns::remove(const std::string& name, wire::PeerId peer) {
    const auto found = waiting_.find(name);
    if (found == waiting_.end()) return;
    std::erase(found->second, peer);
    if (!found->second.empty()) return;
    waiting_.erase(found);
    std::erase(order_, name);
}

std::optional<wire::PeerId> Scheduler::Turns::take(std::int64_t now_ms) {
    const auto next = std::ranges::find_if(order_, [&](const std::string& name) {
        return budget(name, now_ms).wait_ms(1, now_ms) == 0;
    });
    if (next == order_.end()) return std::nullopt;
    auto name = std::move(*next);
    order_.erase(next);
    auto& peers = waiting_.at(name);
    const auto peer = peers.front();
    peers.pop_front();
    if (peers.empty())
        waiting_.erase(name);
    else
        order_.push_back(std::move(name));
    return peer;
}

std::optional<std::int64_t> Scheduler::Turns::wait_ms(std::int64_t now_ms) {
    std::optional<std::int64_t> shortest;
    for (const auto& name : order_) {
        const auto wait = budget(name, now_ms).wait_ms(1, now_ms);
        if (wait == 0) return 0;
        shortest = std::min(shortest.value_or(wait), wait);
    }
    return shortest;
}

void Scheduler::add_peer(wire::PeerId peer, std::string address) {
    peers_.emplace(peer, Peer{address, {std::move(address), false}});
}

void Scheduler::remove_peer(wire::PeerId peer) {
    if (const auto removed = peers_.extract(peer)) cancel_turn(peer, removed.mapped());
}

void Scheduler::cancel_turn(wire::PeerId id, const Peer& peer) {
    std::erase(new_peers_, id);
    turns_of(peer.account).remove(peer.account.name, id);
}

void Scheduler::set_wallet(wire::PeerId id, const std::optional<base::WalletId>& wallet) {
    const auto found = peers_.find(id);
    if (found == peers_.end()) return;
    auto& peer = found->second;
    cancel_turn(id, peer);
    peer.account = {wallet ? base::text(*wallet) : peer.address, wallet.has_value()};
    peer.is_new = false;
    if (!peer.messages.empty()) turns_of(peer.account).add(peer.account.name, id);
}

void Scheduler::push(WaitingMessage message) {
    const auto found = peers_.find(message.peer);
    if (found == peers_.end()) return;
    auto& peer = found->second;
    if (std::exchange(peer.is_new, false) && message.bytes.size() <= kFirstMessageBytesMax)
        new_peers_.push_back(message.peer);
    else if (peer.messages.empty())
        turns_of(peer.account).add(peer.account.name, message.peer);
    peer.messages.push_back(std::move(message));
}

bool Scheduler::is_member_with_budget(wire::PeerId peer, std::int64_t now_ms) {
    const auto found = peers_.find(peer);
    if (found == peers_.end() || !found->second.account.is_member) return false;
    return members_.budget(found->second.account.name, now_ms).wait_ms(1, now_ms) == 0;
}

std::optional<wire::PeerId> Scheduler::take_stranger(std::int64_t now_ms) {
    if (!new_peers_.empty()) {
        const auto peer = new_peers_.front();
        new_peers_.pop_front();
        return peer;
    }
    return all_strangers_.wait_ms(1, now_ms) == 0 ? strangers_.take(now_ms) : std::nullopt;
}

std::optional<WaitingMessage> Scheduler::pop(From from, std::int64_t now_ms) {
    auto id = members_.take(now_ms);
    if (!id && from == From::anyone) id = take_stranger(now_ms);
    if (!id) return std::nullopt;
    auto& peer = peers_.at(*id);
    auto message = std::move(peer.messages.front());
    peer.messages.pop_front();
    if (!peer.messages.empty()) turns_of(peer.account).add(peer.account.name, *id);
    last_ = peer.account;
    return message;
}

void Scheduler::charge(std::int64_t price, std::int64_t now_ms) {
    turns_of(last_).budget(last_.name, now_ms).overdraw(price, now_ms);
    if (!last_.is_member) all_strangers_.overdraw(price, now_ms);
}

std::optional<std::int64_t> Scheduler::wait_ms(std::int64_t now_ms) {
    if (!new_peers_.empty()) return 0;
    const auto member = members_.wait_ms(now_ms);
    const auto address = strangers_.wait_ms(now_ms);
    if (!address) return member;
    const auto stranger = std::max(*address, all_strangers_.wait_ms(1, now_ms));
    return std::min(member.value_or(stranger), stranger);
}

std::int64_t Scheduler::waiting_bytes() const {
    std::int64_t sum = 0;
    for (const auto& [id, peer] : peers_)
        for (const auto& message : peer.messages) sum += std::ssize(message.bytes);
    return sum;
}

}  // namespace engine
