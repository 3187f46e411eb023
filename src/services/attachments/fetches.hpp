// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "attachments/seeds.hpp"

namespace attachments {

/// Downloads files.  A download begins only after a member has said that it has the file, so values
/// that name no real file take neither a slot nor space.  The exception is a client's demand while
/// no member is present: the node then dials all its peers.  Not thread-safe.
class Fetches {
  public:
    Fetches(FileIndex& index, Inventory& inventory, Members& members, Workers& workers,
            swarm::AttachmentTorrents& torrents)
        : index_{index},
          inventory_{inventory},
          members_{members},
          workers_{workers},
          torrents_{torrents} {}

    /// A client waits for the file, so it comes before all others.
    void demand(const FileId& file);
    /// The member has this file, which the node lacks.
    void add_offer(const FileRow& row, wire::PeerId member);
    /// The member has loaded the torrent.
    void connect(const base::TorrentId& file, wire::PeerId member);
    void handle(const swarm::AttachmentTorrents::Events& events);
    /// Begins as many downloads as there are slots.
    void begin_waiting();
    /// Call this once a second.
    void end_stalled(const ProgressByTorrent& progress);

    [[nodiscard]] std::size_t count() const { return running_.size(); }
    [[nodiscard]] bool is_running(const FileId& file) const {
        return running_.contains(swarm::short_hash(file.torrent()));
    }
    /// While this is true, asking for more files would gain nothing.
    [[nodiscard]] bool has_enough_offers() const;
    /// A file that this node should keep has lately found no room.
    [[nodiscard]] bool lacks_room() const { return inventory_.now() < full_until_; }

  private:
    struct Offer {
        FileId file;
        std::set<wire::PeerId> members;
    };
    struct Demand {
        FileId file;
        swarm::ShortHash hash;
        std::int64_t until = 0;
    };
    struct Fetch {
        FileId file;
        std::optional<wire::PeerId> member;  // that was asked first
        Inventory::Room room;
        std::string folder;
        std::int64_t last_progress = 0;
        std::int64_t next_call = 0;  // at which all members are asked to seed
        std::int64_t bytes = 0;
        bool is_loaded = false;
        bool is_complete = false;
    };

    /// Returns false if all its members are busy.
    bool take_offer(const Offer& offer, std::size_t per_member);
    void begin(const FileId& file, std::optional<wire::PeerId> member);
    void dial(Fetch& fetch, const std::vector<wire::PeerId>& peers);
    void store(Fetch& fetch);
    void end(const swarm::ShortHash& hash, bool is_stored);

    FileIndex& index_;
    Inventory& inventory_;
    Members& members_;
    Workers& workers_;
    swarm::AttachmentTorrents& torrents_;
    std::map<swarm::ShortHash, Offer> offers_;
    std::vector<Demand> demands_;  // the oldest first
    std::map<swarm::ShortHash, Fetch> running_;
    std::map<wire::PeerId, std::size_t> per_member_;  // running downloads
    std::int64_t full_until_ = 0;
};

}  // namespace attachments
