// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>

#include "engine/sync/file_download.hpp"
#include "node/files/block_file.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

/// The download of a segment from before a snapshot.  The file is never seeded, because the store
/// writes its own.  Only the loop may use this class.
class OldSegment {
  public:
    /// Begins the download.  Requires: no earlier download has used the folder.
    OldSegment(swarm::TorrentSwarm& torrents, const engine::FileDownload& file, std::string folder,
               std::int64_t bytes_max);
    /// Cancels the download, and deletes the folder.
    ~OldSegment();
    OldSegment(OldSegment&&) = delete;

    [[nodiscard]] const base::TorrentId& id() const { return id_; }
    /// Returns nullopt until the metadata has arrived.
    [[nodiscard]] std::optional<std::int64_t> arrived_bytes() const;
    /// Returns false if `fetched` belongs to another download.
    bool open(const wire::FileFetched& fetched);
    /// Null before `open`.  One other thread may read the file, even after it is deleted.
    [[nodiscard]] const std::shared_ptr<BlockFile>& blocks() const { return blocks_; }

  private:
    swarm::TorrentSwarm& torrents_;
    base::TorrentId id_;
    std::string folder_;
    std::shared_ptr<BlockFile> blocks_;
};

}  // namespace node
