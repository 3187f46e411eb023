// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/old_segment.hpp"

#include <filesystem>

namespace node {

OldSegment::OldSegment(swarm::TorrentSwarm& torrents, const engine::FileDownload& file,
                       std::string folder, std::int64_t bytes_max)
    : torrents_{torrents}, id_{file.offer().id}, folder_{std::move(folder)} {
    std::error_code ignored;  // the download fails then
    std::filesystem::create_directories(folder_, ignored);
    torrents_.fetch(
        {id_, file.offer().name, folder_, "", static_cast<std::size_t>(bytes_max), file.from()});
}

OldSegment::~OldSegment() {
    torrents_.cancel(id_);
    std::error_code ignored;  // libtorrent may still write to the folder
    std::filesystem::remove_all(folder_, ignored);
}

std::optional<std::int64_t> OldSegment::arrived_bytes() const {
    for (const auto& torrent : torrents_.stats().torrents)
        if (torrent.id == id_.hex() && torrent.total > 0) return torrent.done;
    return std::nullopt;
}

bool OldSegment::open(const wire::FileFetched& fetched) {
    if (fetched.folder != folder_ || blocks_ != nullptr) return false;
    blocks_ = std::make_shared<BlockFile>(folder_ + '/' + fetched.name, id_);
    return true;
}

}  // namespace node
