// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "engine/event.hpp"
#include "log/logger.hpp"
#include "node/files/block_file.hpp"
#include "node/files/file_torrents.hpp"
#include "store/data_dir.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

api::TorrentInfo torrent_info(const swarm::TorrentStats& stats);
/// Adds the peers and torrents of the swarm to `info`.
void describe_swarm(api::NodeInfo& info, const swarm::SwarmStats& stats);

/// The files that this node seeds or fetches with BitTorrent, and their log lines.  Only the loop
/// thread may use this class.
///
/// A node fetches the genesis file when it joins.  Later it downloads files of blocks that peers
/// offer. Such a file stays in the directory `incoming/` until the engine has validated its blocks
/// and shares it, so it cannot replace a file of the node before that.
class TorrentFiles {
  public:
    /// Deletes the directory `incoming/`, which can contain files of an earlier process.
    TorrentFiles(std::string home, const store::DataDir& dir, swarm::TorrentSwarm& torrents,
                 const logging::Logger& log);

    /// Writes or moves the file to its place in the data directory and seeds it.  Requires: it is
    /// not a segment.
    void share(const engine::ShareFile& file);
    /// Writes the v2 and the v1 torrent of a complete file in the data directory and seeds both.
    void seed(const std::string& name);
    /// Seeds a file without reading it.
    void seed(const FileTorrents& file);
    /// Returns the path of the file with this name.
    [[nodiscard]] std::string path_of(const std::string& name) const;

    /// Begins to download a file of blocks.  Requires: the previous download was shared or removed.
    void download(const engine::DownloadFile& file);
    /// Opens the download, if `fetched` belongs to it, so that its blocks can be read.
    void open_download(const wire::FileFetched& fetched);
    [[nodiscard]] bool is_reading() const { return download_ && download_->blocks; }
    /// Returns the next few blocks of the download, or its end, for the engine.
    std::vector<engine::Event> read_download();
    /// Stops seeding a file, which stays on the disk, or cancels the download and deletes it.
    void remove(const base::TorrentId& id);

    void begin_fetch(wire::FetchRequest request);
    /// Logs the end of a fetch and adds it to `downloads`.
    void finish_fetch(const wire::FileFetched& fetched);
    /// Deletes the download, if `failed` belongs to it.
    void fetch_failed(const wire::FetchFailed& failed);
    /// Logs the progress of each fetch.  Returns the progress of the download, if its metadata has
    /// arrived.
    std::optional<engine::DownloadProgress> log_progress() const;

    /// The contents of the .torrent files, by name.
    [[nodiscard]] std::shared_ptr<const api::TorrentTexts> torrent_files() const {
        return torrent_files_;
    }
    /// The last 16 fetches that are complete.
    [[nodiscard]] const std::vector<api::DownloadInfo>& downloads() const { return downloads_; }

  private:
    using Clock = std::chrono::steady_clock;

    struct Download {
        wire::FileOffer offer;
        /// Each download has its own, because libtorrent may still write to the previous one.
        std::string folder;
        std::unique_ptr<BlockFile> blocks;  // set while they are read
    };

    [[nodiscard]] std::string incoming() const { return home_ + "/incoming"; }
    void end_download();

    std::string home_;
    const store::DataDir& dir_;
    swarm::TorrentSwarm& torrents_;
    const logging::Logger& log_;
    std::optional<Download> download_;
    std::uint64_t download_count_ = 0;
    std::map<std::string, Clock::time_point> fetch_started_;  // by file name
    std::shared_ptr<const api::TorrentTexts> torrent_files_ = std::make_shared<api::TorrentTexts>();
    std::vector<api::DownloadInfo> downloads_;
};

}  // namespace node
