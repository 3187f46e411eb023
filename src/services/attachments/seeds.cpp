// SPDX-License-Identifier: Apache-2.0
#include "attachments/seeds.hpp"

#include <algorithm>

#include "base/torrent.hpp"

namespace attachments {

namespace {

constexpr std::size_t kMemberSeedsMax = 256;
constexpr std::size_t kMirrorSeedsMax = 64;
constexpr std::size_t kWaitingRequestsMax = 16;  // for one torrent
constexpr std::int64_t kIdleSeedSeconds = 30;
constexpr std::int64_t kMirrorSeconds = 600;

}  // namespace

Seeds::Entries::iterator Seeds::find_or_add(const FileId& file, TorrentVersion version,
                                            bool is_for_mirror) {
    const Key key{file.torrent(), version};
    if (const auto known = seeds_.find(key); known != seeds_.end()) return known;
    std::size_t used = 0;
    auto idlest = seeds_.end();
    for (auto at = seeds_.begin(); at != seeds_.end(); ++at) {
        const auto& seed = at->second;
        if (seed.is_for_mirror != is_for_mirror) continue;
        ++used;
        const bool is_needed =
            seed.has_peers || seed.torrent.empty() || (is_for_mirror && !seed.members.empty());
        if (!is_needed && (idlest == seeds_.end() || seed.last_used < idlest->second.last_used))
            idlest = at;
    }
    if (used >= (is_for_mirror ? kMirrorSeedsMax : kMemberSeedsMax)) {
        if (idlest == seeds_.end()) return idlest;
        remove(idlest);
    }
    return seeds_.emplace(key, Seed{file, is_for_mirror}).first;
}

void Seeds::load_for_member(const FileId& file, wire::PeerId member) {
    const auto found = find_or_add(file, TorrentVersion::v2, false);
    if (found == seeds_.end()) return;
    auto& [key, seed] = *found;
    seed.members.insert(member);
    if (std::exchange(seed.last_used, inventory_.now()) == 0) {
        begin_loading(key, file);
    } else if (seed.is_ready) {
        if (torrents_.has_dialled(member)) torrents_.dial(seed.hash, {member});
        members_.say(member, Verb::seeds, key.first);
    }
}

void Seeds::load_for_mirror(const FileId& file, TorrentVersion version, Inventory::UseTorrent use) {
    const auto found = find_or_add(file, version, true);
    if (found == seeds_.end() || found->second.waiting.size() >= kWaitingRequestsMax) {
        if (use) use(std::nullopt);
        return;
    }
    auto& [key, seed] = *found;
    seed.mirror_until = inventory_.now() + kMirrorSeconds;
    if (use && !seed.torrent.empty())
        use(seed.torrent);
    else if (use)
        seed.waiting.push_back(std::move(use));
    if (std::exchange(seed.last_used, inventory_.now()) == 0) begin_loading(key, file);
}

void Seeds::begin_loading(const Key& key, const FileId& file) {
    inventory_.make_torrent(file, key.second,
                            [this, key](const auto& torrent) { finish_loading(key, torrent); });
}

void Seeds::finish_loading(const Key& key, const std::optional<std::string>& torrent) {
    const auto found = seeds_.find(key);
    if (found == seeds_.end() || !found->second.torrent.empty()) return;
    auto& seed = found->second;
    std::vector<wire::PeerId> reachable;
    for (const auto member : seed.members)
        if (torrents_.has_dialled(member)) reachable.push_back(member);
    if (!torrent ||
        !torrents_.seed(*torrent, inventory_.folder().subfolder(seed.file), reachable)) {
        if (torrent) inventory_.check(seed.file);  // that replaces a saved torrent that is damaged
        remove(found);
        return;
    }
    const auto v1 = base::read_torrent(*torrent).value().v1;
    seed.hash = v1 ? swarm::ShortHash{base::view(*v1)} : swarm::short_hash(key.first);
    seed.torrent = *torrent;
    seed.last_used = inventory_.now();
    for (const auto& use : std::exchange(seed.waiting, {})) use(torrent);
}

void Seeds::note_ready(const std::set<swarm::ShortHash>& hashes) {
    for (auto& [key, seed] : seeds_) {
        if (!hashes.contains(seed.hash)) continue;
        seed.is_ready = true;
        for (const auto member : seed.members) members_.say(member, Verb::seeds, key.first);
    }
}

Seeds::Entries::iterator Seeds::remove(Entries::iterator seed) {
    torrents_.remove(seed->second.hash);
    for (const auto& use : seed->second.waiting) use(std::nullopt);
    return seeds_.erase(seed);
}

void Seeds::release(const FileId& file, wire::PeerId member) {
    const auto found = seeds_.find({file.torrent(), TorrentVersion::v2});
    if (found == seeds_.end() || found->second.members.erase(member) == 0) return;
    if (found->second.members.empty() && found->second.mirror_until == 0) remove(found);
}

void Seeds::unload(const FileId& file) {
    for (const auto version : {TorrentVersion::v1, TorrentVersion::v2})
        if (const auto found = seeds_.find({file.torrent(), version}); found != seeds_.end())
            remove(found);
}

void Seeds::unload_idle(const ProgressByTorrent& progress) {
    const auto now = inventory_.now();
    for (auto at = seeds_.begin(); at != seeds_.end();) {
        auto& seed = at->second;
        const auto found = progress.find(seed.hash);
        const bool is_damaged = found != progress.end() && found->second.is_damaged;
        if (is_damaged) inventory_.check(seed.file);
        seed.has_peers = found != progress.end() && found->second.has_peers;
        if (seed.has_peers || seed.torrent.empty()) seed.last_used = now;
        const bool is_idle = now > std::max(seed.mirror_until, seed.last_used + kIdleSeedSeconds);
        at = is_damaged || is_idle ? remove(at) : std::next(at);
    }
}

std::set<swarm::ShortHash> Seeds::hashes() const {
    std::set<swarm::ShortHash> all;
    for (const auto& [key, seed] : seeds_)
        if (!seed.hash.empty()) all.insert(seed.hash);
    return all;
}

}  // namespace attachments
