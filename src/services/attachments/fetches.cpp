// SPDX-License-Identifier: Apache-2.0
#include "attachments/fetches.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace attachments {

namespace {

constexpr std::size_t kFetchesMax = 32;
constexpr std::size_t kFetchesPerMemberMax = 16;  // so that one that never sends blocks no other
constexpr std::size_t kDemandSlots = 8;           // in addition to both
constexpr std::size_t kDemandsMax = 256;
constexpr std::size_t kOffersMax = 2'048;
constexpr std::int64_t kDemandSeconds = 20;
constexpr std::int64_t kCallSeconds = 3;
constexpr std::int64_t kStallSeconds = 30;
constexpr std::int64_t kFullSeconds = 3'700;  // longer than the longest pause between two attempts

}  // namespace

bool Fetches::has_enough_offers() const { return offers_.size() >= kOffersMax / 4; }

void Fetches::demand(const FileId& file) {
    const auto until = inventory_.now() + kDemandSeconds;
    auto known = std::ranges::find(demands_, file, &Demand::file);
    if (known == demands_.end()) {
        if (demands_.size() == kDemandsMax) demands_.erase(demands_.begin());
        known = demands_.insert(demands_.end(), {file, swarm::short_hash(file.torrent())});
    }
    if (std::exchange(known->until, until) != until && !running_.contains(known->hash))
        members_.say_to_all(Verb::ask, file.torrent());
}

void Fetches::add_offer(const FileRow& row, wire::PeerId member) {
    const auto hash = swarm::short_hash(row.file.torrent());
    const bool is_demanded = std::ranges::contains(demands_, hash, &Demand::hash);
    if (running_.contains(hash) || !(is_demanded || (row.is_wanted && offers_.size() < kOffersMax)))
        return;
    offers_.try_emplace(hash, Offer{row.file, {}}).first->second.members.insert(member);
}

void Fetches::begin_waiting() {
    std::erase_if(demands_, [this](const Demand& one) { return one.until < inventory_.now(); });
    for (const auto& one : demands_) {
        if (running_.size() >= kFetchesMax + kDemandSlots) return;
        if (const auto offer = offers_.find(one.hash); offer != offers_.end()) {
            if (take_offer(offer->second, kFetchesPerMemberMax + kDemandSlots))
                offers_.erase(offer);
        } else if (!members_.is_anyone_present() && running_.size() < kDemandSlots) {
            begin(one.file, std::nullopt);
        }
    }
    for (auto at = offers_.begin(); at != offers_.end() && running_.size() < kFetchesMax;)
        at = take_offer(at->second, kFetchesPerMemberMax) ? offers_.erase(at) : std::next(at);
}

bool Fetches::take_offer(const Offer& offer, std::size_t per_member) {
    std::optional<wire::PeerId> idlest;
    for (const auto member : offer.members)
        if (members_.is_present(member) && (!idlest || per_member_[member] < per_member_[*idlest]))
            idlest = member;
    if (!idlest) return true;
    if (per_member_[*idlest] >= per_member) return false;
    begin(offer.file, idlest);
    return true;
}

void Fetches::begin(const FileId& file, std::optional<wire::PeerId> member) {
    const auto id = file.torrent();
    const auto row = index_.find(id);
    if (!row || row->is_stored || row->is_erased || running_.contains(swarm::short_hash(id)))
        return;
    const auto now = inventory_.now();
    auto room = inventory_.reserve(file.bytes);
    if (!room) {
        if (row->is_wanted && member) full_until_ = now + kFullSeconds;
        return;
    }
    auto& fetch = running_[swarm::short_hash(id)];
    fetch = {file,
             member,
             std::move(room),
             inventory_.folder().incoming_path(),
             now,
             now + kCallSeconds};
    if (!member) return dial(fetch, torrents_.peers());
    ++per_member_[*member];
    members_.say(*member, Verb::load, id);
    // The side that has opened the first connection opens this one too, so NAT is no obstacle.
    if (!torrents_.has_dialled(*member)) dial(fetch, {});
}

void Fetches::dial(Fetch& fetch, const std::vector<wire::PeerId>& peers) {
    const auto id = fetch.file.torrent();
    if (fetch.is_loaded)
        torrents_.dial(swarm::short_hash(id), peers);
    else
        fetch.is_loaded = torrents_.fetch(id, fetch.folder, peers);
}

void Fetches::connect(const base::TorrentId& file, wire::PeerId member) {
    const auto found = running_.find(swarm::short_hash(file));
    if (found != running_.end() && !found->second.is_complete && torrents_.has_dialled(member))
        dial(found->second, {member});
}

void Fetches::handle(const swarm::AttachmentTorrents::Events& events) {
    for (const auto& hash : events.complete)
        if (const auto found = running_.find(hash); found != running_.end()) store(found->second);
    for (const auto& hash : events.failed)
        if (const auto found = running_.find(hash);
            found != running_.end() && !found->second.is_complete)
            end(hash, false);
}

void Fetches::store(Fetch& fetch) {
    if (std::exchange(fetch.is_complete, true)) return;
    const auto hash = swarm::short_hash(fetch.file.torrent());
    torrents_.remove(hash);
    workers_.run(Workers::Lane::quick,
                 [this, hash, folder = inventory_.folder(), from = fetch.folder,
                  file = fetch.file](const std::stop_token& /*stop*/) -> Workers::Result {
                     try {
                         folder.add(from + '/' + file.name(), file);
                         return [this, hash] { end(hash, true); };
                     } catch (const std::exception&) {
                         return [this, hash] { end(hash, false); };
                     }
                 });
}

void Fetches::end(const swarm::ShortHash& hash, bool is_stored) {
    const auto fetch = std::move(running_.extract(hash).mapped());
    if (!fetch.is_complete) torrents_.remove(hash);
    std::error_code ignored;
    std::filesystem::remove_all(fetch.folder, ignored);
    if (fetch.member) --per_member_[*fetch.member];
    std::erase_if(demands_, [&](const Demand& one) { return one.hash == hash; });
    const auto id = fetch.file.torrent();
    if (is_stored) {
        if (const auto row = inventory_.add_download(fetch.file))
            members_.say_to_all(row->is_wanted ? Verb::keeps : Verb::caches, id);
    } else if (auto row = index_.find(id); row && row->is_wanted) {
        row->due = inventory_.now() + kStallSeconds;
        index_.put(*row, inventory_.now());
    }
}

void Fetches::end_stalled(const ProgressByTorrent& progress) {
    const auto now = inventory_.now();
    std::erase_if(per_member_, [](const auto& entry) { return entry.second == 0; });
    std::vector<swarm::ShortHash> stalled;
    for (auto& [hash, fetch] : running_) {
        if (fetch.is_complete) continue;
        const auto found = progress.find(hash);
        if (found != progress.end() &&
            std::exchange(fetch.bytes, found->second.bytes) != found->second.bytes)
            fetch.last_progress = now;
        if (now - fetch.last_progress > kStallSeconds) {
            stalled.push_back(hash);
        } else if (now >= fetch.next_call) {
            fetch.next_call = now + kCallSeconds;
            members_.say_to_all(Verb::load, fetch.file.torrent());
            if (now - fetch.last_progress >= kCallSeconds) dial(fetch, torrents_.peers());
        }
    }
    for (const auto& hash : stalled) end(hash, false);
}

}  // namespace attachments
