// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/peers.hpp"
#include "base/waits.hpp"

#include <set>
#include <utility>

namespace engine {

void Peers::add(wire::PeerId peer, base::Time now) {
    peers_[peer] = {};
    peers_[peer].since = now;
}

void Peers::set_handshake(wire::PeerId peer, const base::Hash& tls_key, bool knows_new_block,
                          std::int64_t protocol_version) {
    peers_.at(peer).tls_key = tls_key;
    peers_.at(peer).knows_new_block = knows_new_block;
    peers_.at(peer).protocol_version = protocol_version;
}

bool Peers::remove(wire::PeerId peer) { return peers_.erase(peer) > 0; }

std::vector<wire::PeerId> Peers::all() const {
    std::vector<wire::PeerId> ids;
    for (const auto& [id, peer] : peers_) ids.push_back(id);
    return ids;
}

std::vector<wire::PeerId> Peers::ready() const {
    std::vector<wire::PeerId> ids;
    for (const auto& [id, peer] : peers_)
        if (peer.hello) ids.push_back(id);
    return ids;
}

std::vector<wire::PeerId> Peers::with_head(const base::BlockId& head) const {
    std::vector<wire::PeerId> ids;
    std::set<base::Hash> nodes;
    for (const auto& [id, peer] : peers_)
        if (peer.hello && peer.hello->head == head && nodes.insert(peer.tls_key).second)
            ids.push_back(id);
    return ids;
}

const wire::Hello* Peers::hello(wire::PeerId peer) const {
    const auto found = peers_.find(peer);
    return found == peers_.end() || !found->second.hello ? nullptr : &*found->second.hello;
}

void Peers::set_hello(wire::PeerId peer, wire::Hello hello) {
    peers_.at(peer).hello = std::move(hello);
}

void Peers::set_head(wire::PeerId peer, base::Height height, const base::BlockId& head) {
    auto& hello = *peers_.at(peer).hello;
    hello.height = height;
    hello.head = head;
}

void Peers::remove_offer(const wire::FileOffer& file) {
    for (auto& [id, peer] : peers_)
        if (peer.hello) std::erase(peer.hello->files, file);
}

void Peers::hello_sent(wire::PeerId peer, std::int64_t first_segment, base::Time now) {
    peers_.at(peer).last_hello_sent = now;
    peers_.at(peer).offered_segment = first_segment;
}

std::int64_t Peers::offered_segment(wire::PeerId peer) const {
    return peers_.at(peer).offered_segment;
}

bool Peers::needs_new_hello(wire::PeerId peer, base::Time now) const {
    return base::seconds_since(peers_.at(peer).last_hello_sent, now) >= kHelloIntervalSeconds;
}

bool Peers::is_silent(wire::PeerId peer, base::Time now) const {
    const auto& it = peers_.at(peer);
    return !it.hello && base::seconds_since(it.since, now) > kHelloSeconds;
}

bool Peers::take_list_turn(wire::PeerId peer, base::Time now) {
    auto& listed = peers_.at(peer).listed;
    if (base::seconds_since(listed, now) < kListSeconds) return false;
    listed = now;
    return true;
}

bool Peers::count_fault(wire::PeerId peer) { return ++peers_.at(peer).faults >= kFaultsMax; }

void Peers::clear_faults(wire::PeerId peer) { peers_.at(peer).faults = 0; }

}  // namespace engine
