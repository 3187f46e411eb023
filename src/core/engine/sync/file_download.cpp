// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/file_download.hpp"
#include "base/waits.hpp"

#include <algorithm>
#include <utility>

namespace engine {

FileDownload::FileDownload(wire::FileOffer offer, wire::PeerId from, base::Time now)
    : offer_{std::move(offer)}, from_{from}, started_{now}, progress_at_{now} {}

void FileDownload::bytes_arrived(std::int64_t bytes, base::Time now) {
    if (bytes_ >= 0 && bytes < bytes_ + kStallBytes) return;
    bytes_ = bytes;
    progress_at_ = now;
}

void FileDownload::block_read(base::Time now) {
    is_being_read_ = true;
    bytes_ = std::max<std::int64_t>(bytes_, 0);
    progress_at_ = now;
}

void FileDownload::extend_deadlines(base::Time now) {
    started_.seconds += 1;
    progress_at_ = now;
}

bool FileDownload::is_stuck(base::Time now) const {
    return base::seconds_since(progress_at_, now) > (bytes_ < 0 ? kMetadataSeconds : kStallSeconds);
}

bool FileDownload::is_worth_waiting(base::Height own_height, base::Height peer_height,
                                    base::Time now) const {
    const bool is_near = peer_height.value <= own_height.value + kNearBlocks;
    const auto seconds =
        is_near ? kMetadataSeconds : kFileWaitSeconds + bytes_ / kFileBytesPerSecond;
    return base::seconds_since(started_, now) <= seconds;
}

}  // namespace engine
