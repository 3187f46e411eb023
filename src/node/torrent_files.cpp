// SPDX-License-Identifier: Apache-2.0
#include "node/torrent_files.hpp"

#include <algorithm>
#include <filesystem>

#include "base/torrent.hpp"
#include "chain/segment.hpp"
#include "node/progress.hpp"

namespace node {

using base::Json;
using std::chrono::milliseconds;

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kDownloadsMax = 16;
constexpr const char* kSegmentsFolder = "segments";

/// Returns the path of a file, relative to the data directory.
std::string relative_path(const std::string& name) {
    return chain::segment_number(name) ? std::string{kSegmentsFolder} + '/' + name : name;
}

std::string torrent_name(const std::string& file, const char* ending) {
    return std::filesystem::path{file}.stem().string() + ending;
}

/// Deletes a directory.  Ignores errors, because libtorrent may still write to it.
void delete_folder(const std::string& folder) {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
}

}  // namespace

std::string seeded_file_path(const std::string& home, const std::string& name) {
    return home + '/' + relative_path(name);
}

api::TorrentInfo torrent_info(const swarm::TorrentStats& t) {
    return {t.name, t.id,         t.version,  t.done,  t.total,  t.down,
            t.up,   t.downloaded, t.uploaded, t.peers, t.seeding};
}

void describe_swarm(api::NodeInfo& info, const swarm::SwarmStats& stats) {
    for (const auto& peer : stats.peers)
        info.peers.push_back({peer.address, peer.node, peer.outgoing, peer.peer.value});
    for (const auto& torrent : stats.torrents) info.torrents.push_back(torrent_info(torrent));
}

TorrentFiles::TorrentFiles(std::string home, const store::DataDir& dir,
                           swarm::TorrentSwarm& torrents, const Logger& log)
    : home_{std::move(home)}, dir_{dir}, torrents_{torrents}, log_{log} {
    delete_folder(incoming());
}

void TorrentFiles::share(const engine::ShareFile& file) {
    const auto& name = file.file.name;
    fs::create_directories(fs::path{path_of(name)}.parent_path());
    switch (file.source) {
        case engine::ShareFile::Source::chain: {
            auto next = file.file.first;
            dir_.write_file(
                relative_path(name),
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
    base::TorrentBuilder torrent{fs::file_size(path_of(name))};
    read_in_pieces(path_of(name), [&](std::string_view piece) { torrent.add(piece); });
    const auto v2 = torrent.v2(name);
    const auto v1 = torrent.v1(name);
    const auto v2_name = torrent_name(name, ".torrent");
    const auto v1_name = torrent_name(name, ".v1.torrent");
    const auto folder = fs::path{path_of(name)}.parent_path().string();
    const auto v2_path = fs::path{relative_path(name)}.replace_filename(v2_name).string();
    dir_.write_file(v2_path, v2.text, 0644);
    dir_.write_file(fs::path{relative_path(name)}.replace_filename(v1_name).string(), v1.text,
                    0644);
    auto texts = std::make_shared<api::TorrentTexts>(*torrent_files_);
    (*texts)[v2_name] = std::make_shared<std::string>(v2.text);
    (*texts)[v1_name] = std::make_shared<std::string>(v1.text);
    torrent_files_ = std::move(texts);
    torrents_.share({name, folder, v2.text});
    torrents_.share({name, folder, v1.text});
    log_.write("shared", "Torrent file created at " + folder + '/' + v2_name,
               Json::object({{"id", v2.id.hex()}, {"name", v2_name}}));
}

std::vector<std::string> TorrentFiles::saved_files() const {
    std::map<std::int64_t, std::string> segments;
    const fs::path folder = home_ + '/' + kSegmentsFolder;
    if (fs::is_directory(folder))
        for (const auto& file : fs::directory_iterator{folder}) {
            const auto name = file.path().filename().string();
            if (const auto number = chain::segment_number(name)) segments[*number] = name;
        }
    std::vector<std::string> names;
    for (auto& [number, name] : segments) names.push_back(std::move(name));
    const std::string exported{base::kExportName};
    if (fs::exists(path_of(exported))) names.push_back(exported);
    return names;
}

std::string TorrentFiles::path_of(const std::string& name) const {
    return seeded_file_path(home_, name);
}

void TorrentFiles::download(const engine::DownloadFile& file) {
    end_download();
    download_ = Download{file.offer, incoming() + '/' + std::to_string(++download_count_), nullptr};
    fs::create_directories(download_->folder);
    begin_fetch({file.offer.id, file.offer.name, download_->folder, "",
                 static_cast<std::size_t>(file.bytes_max), file.from});
}

void TorrentFiles::open_download(const wire::FileFetched& fetched) {
    if (!download_ || download_->folder != fetched.folder) return;  // it was cancelled
    torrents_.forget(fetched.id);  // not seeded before its blocks have been validated
    const auto path = fetched.folder + '/' + fetched.name;
    download_->blocks = std::make_unique<BlockFile>(path, fetched.id);
}

engine::Event TorrentFiles::read_download() {
    auto event = download_->blocks->next();
    if (std::holds_alternative<engine::FileEnd>(event)) download_->blocks.reset();
    return event;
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
