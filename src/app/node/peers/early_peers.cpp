// SPDX-License-Identifier: Apache-2.0
#include "node/peers/early_peers.hpp"

#include <utility>

#include "engine/peers/gate.hpp"
#include "node/peers/join_message.hpp"

namespace node {

void EarlyPeers::identify(const std::string& link_token) {
    own_identity_ = wire::encode(wire::Identity{link_token});
    for (const auto& [id, peer] : peers_) torrents_.send(id, own_identity_);
}

void EarlyPeers::greet(const base::NetworkId& network) {
    if (!own_hello_.empty()) return;
    own_hello_ = wire::encode(engine::blank_hello(network));
    for (auto& [id, peer] : peers_) {
        torrents_.send(id, own_hello_);
        for (auto& bytes : std::exchange(peer.messages, {})) receive({id, std::move(bytes)});
    }
}

void EarlyPeers::add(wire::PeerUp up) {
    const auto id = up.peer;
    peers_.emplace(id, Peer{std::move(up)});
    if (!own_identity_.empty()) torrents_.send(id, own_identity_);
    if (!own_hello_.empty()) torrents_.send(id, own_hello_);
}

std::optional<wire::SnapshotPart> EarlyPeers::receive(wire::MessageReceived message) {
    const auto found = peers_.find(message.peer);
    if (found == peers_.end()) return std::nullopt;
    auto& peer = found->second;
    if (own_hello_.empty()) {
        peer.messages.push_back(std::move(message.bytes));
        return std::nullopt;
    }
    // Two nodes that wait for their admission ask each other.
    if (decode_join_message(message.bytes) && !std::exchange(peer.has_asked_to_join, true)) {
        torrents_.release(message.peer, message.bytes.size());
        return std::nullopt;
    }
    auto decoded = wire::decode(message.bytes);
    if (!decoded) {
        torrents_.disconnect(message.peer);
        return std::nullopt;
    }
    auto dropped = std::move(message.bytes);
    if (std::holds_alternative<wire::Identity>(*decoded)) std::swap(dropped, peer.identity);
    if (const auto* hello = std::get_if<wire::Hello>(&*decoded)) {
        std::swap(dropped, peer.hello);
        peer.admits = !engine::is_blank(*hello);
    }
    if (!dropped.empty()) torrents_.release(message.peer, dropped.size());
    if (auto* part = std::get_if<wire::SnapshotPart>(&*decoded)) return std::move(*part);
    return std::nullopt;
}

std::vector<wire::PeerUp> EarlyPeers::connected() const {
    std::vector<wire::PeerUp> all;
    for (const auto& [id, peer] : peers_) all.push_back(peer.up);
    return all;
}

std::vector<wire::PeerUp> EarlyPeers::with_answer(bool admits) const {
    std::vector<wire::PeerUp> found;
    for (const auto& [id, peer] : peers_)
        if (peer.admits == admits) found.push_back(peer.up);
    return found;
}

std::vector<wire::SwarmEvent> EarlyPeers::events() const {
    std::vector<wire::SwarmEvent> all;
    for (const auto& [id, peer] : peers_) {
        all.emplace_back(peer.up);
        for (const auto& bytes : peer.messages) all.emplace_back(wire::MessageReceived{id, bytes});
        for (const auto& bytes : {peer.identity, peer.hello})
            if (!bytes.empty()) all.emplace_back(wire::MessageReceived{id, bytes});
    }
    return all;
}

}  // namespace node
