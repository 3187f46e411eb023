// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "attachments/inventory.hpp"
#include "attachments/members.hpp"
#include "swarm/attachment_torrents.hpp"

namespace attachments {

using ProgressByTorrent = std::map<swarm::ShortHash, swarm::AttachmentTorrents::Progress>;

/// Loads the torrents of stored files while somebody needs them.  Members and mirrors have separate
/// slots, so strangers cannot delay a second copy.  Not thread-safe.
class Seeds {
  public:
    Seeds(Inventory& inventory, Members& members, swarm::AttachmentTorrents& torrents)
        : inventory_{inventory}, members_{members}, torrents_{torrents} {}

    /// Answers `seeds` when the torrent is loaded.
    void load_for_member(const FileId& file, wire::PeerId member);
    /// `use` may be null.  It gets nullopt if the torrent cannot be loaded now.
    void load_for_mirror(const FileId& file, TorrentVersion version,
                         Inventory::UseTorrent use = {});
    void note_ready(const std::set<swarm::ShortHash>& hashes);
    /// The member no longer needs the file.
    void release(const FileId& file, wire::PeerId member);
    void unload(const FileId& file);
    /// Call this once a second.
    void unload_idle(const ProgressByTorrent& progress);

    [[nodiscard]] std::size_t count() const { return seeds_.size(); }
    [[nodiscard]] std::set<swarm::ShortHash> hashes() const;

  private:
    using Key = std::pair<base::TorrentId, TorrentVersion>;
    struct Seed {
        FileId file;
        bool is_for_mirror = false;  // the kind of its slot
        std::int64_t mirror_until = 0;
        std::int64_t last_used = 0;
        bool has_peers = false;
        bool is_ready = false;
        std::set<wire::PeerId> members = {};
        std::vector<Inventory::UseTorrent> waiting = {};
        std::string torrent = {};  // empty until it is loaded
        swarm::ShortHash hash = {};
    };
    using Entries = std::map<Key, Seed>;

    /// Returns the end if all slots are in use.
    Entries::iterator find_or_add(const FileId& file, TorrentVersion version, bool is_for_mirror);
    void begin_loading(const Key& key, const FileId& file);
    void finish_loading(const Key& key, const std::optional<std::string>& torrent);
    Entries::iterator remove(Entries::iterator seed);

    Inventory& inventory_;
    Members& members_;
    swarm::AttachmentTorrents& torrents_;
    Entries seeds_;
};

}  // namespace attachments
