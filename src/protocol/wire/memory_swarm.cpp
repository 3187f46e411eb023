// SPDX-License-Identifier: Apache-2.0
#include "wire/memory_swarm.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "base/torrent.hpp"

namespace wire {

void MemoryNetwork::connect(MemorySwarm& a, MemorySwarm& b) {
    const bool connected = std::ranges::any_of(
        a.connections_, [&b](const auto& entry) { return entry.second.peer == &b; });
    if (connected) return;
    const PeerId b_at_a{next_peer_++};
    const PeerId a_at_b{next_peer_++};
    a.connections_[b_at_a] = {&b, a_at_b};
    b.connections_[a_at_b] = {&a, b_at_a};
    const auto peer_up = [](PeerId id, const MemorySwarm& other, bool outgoing) {
        PeerUp up{id, other.node_, other.node_, outgoing, other.address_group, other.tls_key()};
        up.knows_new_block = true;
        return up;
    };
    post(&a, peer_up(b_at_a, b, true));
    post(&b, peer_up(a_at_b, a, false));
    a.fetch_from_peers();
    b.fetch_from_peers();
}

void MemoryNetwork::disconnect(MemorySwarm& a, MemorySwarm& b) {
    for (const auto& [id, connection] : std::map{a.connections_})
        if (connection.peer == &b) a.disconnect(id);
}

void MemoryNetwork::post(MemorySwarm* to, SwarmEvent event, std::int64_t delay) {
    pending_.emplace(std::pair{now_ + delay, next_event_++}, PendingEvent{to, std::move(event)});
}

std::optional<std::int64_t> MemoryNetwork::next_due() const {
    if (pending_.empty()) return std::nullopt;
    return pending_.begin()->first.first;
}

bool MemoryNetwork::deliver() {
    while (!pending_.empty() && pending_.begin()->first.first <= now_) {
        PendingEvent next = std::move(pending_.extract(pending_.begin()).mapped());
        const auto* message = std::get_if<MessageReceived>(&next.event);
        if (message != nullptr && !next.to->connections_.contains(message->peer)) continue;
        next.to->sink_(std::move(next.event));
        return true;
    }
    return false;
}

void MemoryNetwork::deliver_all() {
    while (deliver()) {
    }
}

void MemoryNetwork::write(const std::string& folder, const std::string& name, std::string bytes) {
    files_[{folder, name}] = std::move(bytes);
}

const std::string* MemoryNetwork::read(const std::string& folder, const std::string& name) const {
    const auto at = files_.find({folder, name});
    return at == files_.end() ? nullptr : &at->second;
}

MemorySwarm::MemorySwarm(MemoryNetwork& net, std::string node, SwarmSink sink)
    : address_group{node}, net_{net}, node_{std::move(node)}, sink_{std::move(sink)} {}

MemorySwarm::~MemorySwarm() {
    for (const auto& [id, connection] : std::map{connections_}) disconnect(id);
    std::erase_if(net_.pending_, [this](const auto& entry) { return entry.second.to == this; });
}

void MemorySwarm::disconnect(PeerId peer) {
    const auto at = connections_.find(peer);
    if (at == connections_.end()) return;
    const auto connection = at->second;
    connections_.erase(at);
    connection.peer->connections_.erase(connection.own_id);
    net_.post(this, PeerDown{peer});
    net_.post(connection.peer, PeerDown{connection.own_id});
}

void MemorySwarm::send(PeerId peer, std::string message) {
    JOT_ASSERT(message.size() <= kMessageBytesMax);
    const auto at = connections_.find(peer);
    if (at == connections_.end()) return;
    const auto& [to, own_id] = at->second;
    const auto delays =
        net_.delivery_ ? net_.delivery_(node_, to->node_) : std::vector<std::int64_t>{0};
    for (const auto delay : delays) net_.post(to, MessageReceived{own_id, message}, delay);
}

void MemorySwarm::share(SharedFile file) {
    const auto torrent = base::read_torrent(file.torrent);
    JOT_ASSERT(torrent.has_value());
    // v1 torrents are for other BitTorrent clients.
    if (!torrent->v2 || shared_.contains(*torrent->v2)) return;
    std::erase_if(shared_, [&](const auto& other) { return other.second.name == file.name; });
    shared_[*torrent->v2] = std::move(file);
    for (const auto& [id, connection] : connections_) connection.peer->fetch_from_peers();
}

void MemorySwarm::fetch(FetchRequest request) {
    if (const auto at = shared_.find(request.id); at != shared_.end()) {
        net_.post(this, FileFetched{request.id, at->second.name, at->second.folder});
        return;
    }
    const auto id = request.id;
    requests_.emplace(id, std::move(request));
    fetch_from_peers();
}

void MemorySwarm::fetch_from_peers() {
    for (const auto& [id, request] : std::map{requests_})
        for (const auto& [peer, connection] : connections_) {
            const auto& shared = connection.peer->shared_;
            const auto at = shared.find(id);
            if (at == shared.end()) continue;
            requests_.erase(id);
            copy_file(request, SharedFile{at->second});
            break;
        }
}

void MemorySwarm::copy_file(const FetchRequest& request, const SharedFile& file) {
    const auto* bytes = net_.read(file.folder, file.name);
    std::string reason;
    if (file.name != request.name)
        reason = "the torrent does not contain exactly the file " + request.name;
    else if (bytes != nullptr && bytes->size() > request.bytes_max)
        reason = "the file is larger than allowed";
    else if (bytes == nullptr || base::torrent_v2(file.name, *bytes).id != request.id)
        reason = "the file of the peer has changed";
    if (!reason.empty()) {
        net_.post(this, FetchFailed{request.id, request.name, reason});
        return;
    }
    net_.write(request.folder, request.name, std::string{*bytes});
    net_.post(this, FileFetched{request.id, request.name, request.folder});
    share({request.name, request.folder, file.torrent});
}

void MemorySwarm::forget(base::TorrentId id) {
    shared_.erase(id);
    requests_.erase(id);
    std::erase_if(net_.pending_, [this, &id](const auto& entry) {
        const auto* fetched = std::get_if<FileFetched>(&entry.second.event);
        return entry.second.to == this && fetched != nullptr && fetched->id == id;
    });
}

}  // namespace wire
