// SPDX-License-Identifier: Apache-2.0
#include "node/peers/torrent_files.hpp"

#include <algorithm>
#include <filesystem>

#include "base/no_space.hpp"
#include "chain/segment.hpp"
#include "node/peers/progress.hpp"

namespace node {

using base::Json;
using std::chrono::milliseconds;

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kDownloadsMax = 16;

/// Deletes a directory.  Ignores errors, because libtorrent may still write to it.
void delete_folder(const std::string& folder) {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
}

}  // namespace

api::TorrentInfo torrent_info(const swarm::TorrentStats& t) {
    return {t.name, t.id,         t.version,  t.done,  t.total,  t.down,
            t.up,   t.downloaded, t.uploaded, t.peers, t.seeding};
}

void describe_swarm(api::NodeInfo& info, const swarm::SwarmStats& stats) {
    for (const auto& peer : stats.peers)
        info.peers.push_back(
            {peer.address, peer.node, peer.outgoing, peer.peer.value, peer.protocol_version});
    for (const auto& torrent : stats.torrents) info.torrents.push_back(torrent_info(torrent));
}

TorrentFiles::TorrentFiles(std::string home, const store::DataDir& dir,
                           swarm::TorrentSwarm& torrents, const logging::Logger& log)
    : home_{std::move(home)}, dir_{dir}, torrents_{torrents}, log_{log} {
    delete_folder(incoming());
}

void TorrentFiles::share(const engine::ShareFile& file) {
    const auto& name = file.file.name;
    switch (file.source) {
        case engine::ShareFile::Source::chain: {
            auto next = file.file.first;
            dir_.write_file(
                name,
                [&] { return next > file.file.last ? "" : file.last->text_at({next.value++}); },
                0644);
            break;
        }
        case engine::ShareFile::Source::download:
            fs::rename(download_->folder + '/' + name, path_of(name));
            end_download();
            break;
        case engine::ShareFile::Source::disk: break;
    }
    seed(name);
}

void TorrentFiles::seed(const std::string& name) {
    const auto file = make_torrents(home_, name);
    if (!file) return;
    write_torrents(home_, *file);
    seed(*file);
}

void TorrentFiles::seed(const FileTorrents& file) {
    const auto v2_name = with_ending(file.name, ".torrent");
    const auto folder = fs::path{path_of(file.name)}.parent_path().string();
    auto texts = std::make_shared<api::TorrentTexts>(*torrent_files_);
    (*texts)[v2_name] = std::make_shared<std::string>(file.v2);
    (*texts)[with_ending(file.name, ".v1.torrent")] = std::make_shared<std::string>(file.v1);
    torrent_files_ = std::move(texts);
    // The swarm may still have a download of the same segment in another folder.
    if (chain::segment_number(file.name)) torrents_.forget(file.id);
    torrents_.share({file.name, folder, file.v2});
    torrents_.share({file.name, folder, file.v1});
    log_.write("shared", "Torrent file created at " + folder + '/' + v2_name,
               Json::object({{"id", file.id.hex()}, {"name", v2_name}}));
}

std::string TorrentFiles::path_of(const std::string& name) const {
    return seeded_file_path(home_, name);
}

void TorrentFiles::download(const engine::DownloadFile& file) {
    end_download();
    download_ = Download{file.offer, incoming() + '/' + std::to_string(++download_count_), nullptr};
    base::write_if_space(
        [this] { fs::create_directories(download_->folder); });  // else the fetch fails
    begin_fetch({file.offer.id, file.offer.name, download_->folder, "",
                 static_cast<std::size_t>(file.bytes_max), file.from});
}

void TorrentFiles::open_download(const wire::FileFetched& fetched) {
    if (!download_ || download_->folder != fetched.folder) return;  // it was cancelled
    torrents_.forget(fetched.id);  // not seeded before its blocks have been validated
    const auto path = fetched.folder + '/' + fetched.name;
    download_->blocks = std::make_unique<BlockFile>(path, fetched.id);
}

std::vector<engine::Event> TorrentFiles::read_download() {
    std::vector<engine::Event> events;
    for (std::int64_t bytes = 0; is_reading() && bytes < kBatchBytes;) {
        events.push_back(download_->blocks->next());
        if (const auto* next = std::get_if<engine::FileBlock>(&events.back()))
            bytes += text_bytes(next->block);
        else
            download_->blocks.reset();
    }
    return events;
}

void TorrentFiles::end_download() {
    download_.reset();
    delete_folder(incoming());
}

void TorrentFiles::fetch_failed(const wire::FetchFailed& failed) {
    if (!download_ || download_->offer.id != failed.id) return;
    fetch_started_.erase(failed.name);
    end_download();
}

void TorrentFiles::remove(const base::TorrentId& id) {
    if (!download_ || download_->offer.id != id) return torrents_.forget(id);
    fetch_started_.erase(download_->offer.name);
    // This does not stop seeding, because the node may have written the same file itself.
    torrents_.cancel(id);
    end_download();
}

void TorrentFiles::begin_fetch(wire::FetchRequest request) {
    log_.write("downloading", "Downloading: " + request.name,
               Json::object({{"name", request.name}}));
    fetch_started_[request.name] = Clock::now();
    torrents_.fetch(std::move(request));
}

std::optional<engine::DownloadProgress> TorrentFiles::log_progress() const {
    std::optional<engine::DownloadProgress> progress;
    if (fetch_started_.empty()) return progress;
    for (const auto& torrent : torrents_.stats().torrents) {
        if (!fetch_started_.contains(torrent.name) || torrent.version != 2) continue;
        log_.write("progress", progress_line(torrent_info(torrent)),
                   Json::object({{"name", torrent.name}}));
        if (download_ && torrent.id == download_->offer.id.hex() && torrent.total > 0)
            progress = engine::DownloadProgress{torrent.done};
    }
    return progress;
}

void TorrentFiles::finish_fetch(const wire::FileFetched& fetched) {
    const auto started = fetch_started_.find(fetched.name);
    if (started == fetch_started_.end()) return;
    const auto took =
        std::chrono::duration_cast<milliseconds>(Clock::now() - started->second).count();
    fetch_started_.erase(started);
    for (const auto& torrent : torrents_.stats().torrents) {
        if (torrent.id != fetched.id.hex()) continue;
        auto stats = torrent_info(torrent);
        // libtorrent also counts the padding of the last block.
        const auto bytes = std::min(stats.downloaded, stats.total);
        // A small file is complete before libtorrent has measured a rate, so this is the average.
        // The peer that sent it may have disconnected already, but there was at least one.
        stats.down = bytes * 1000 / std::max<std::int64_t>(took, 1);
        stats.peers = std::max<std::int64_t>(stats.peers, bytes > 0 ? 1 : 0);
        log_.write("progress", progress_line(stats), Json::object({{"name", fetched.name}}));
        if (downloads_.size() == kDownloadsMax) downloads_.erase(downloads_.begin());
        downloads_.push_back({fetched.name, bytes, took, stats.peers});
    }
    log_.write("downloaded", "Download complete", Json::object({{"name", fetched.name}}));
}

}  // namespace node
