// SPDX-License-Identifier: Apache-2.0
#include "chain_store/segment_files.hpp"

#include <algorithm>

#include "base/torrent.hpp"

namespace chain_store {

void SegmentFiles::continue_at(std::int64_t number, std::uint64_t bytes) {
    growing_.reset();
    first_unpublished_ = number_ = number;
    for (const auto& name : folder_.disk.list(folder_.derived())) {
        const auto found = base::segment_number(name);
        if (!found) continue;
        first_unpublished_ = std::min(first_unpublished_, *found);
        if (*found > number || (*found == number && bytes == 0))
            folder_.disk.remove(growing_path(*found));
    }
    if (bytes > 0) growing_.emplace(folder_, base::segment_name(number)).truncate(bytes);
}

FileRange SegmentFiles::append(std::string_view text, bool is_last) {
    if (!growing_) {
        static_cast<void>(folder_.disk.create(growing_path(number_)));
        folder_.disk.sync_folder(folder_.derived());
        growing_.emplace(folder_, base::segment_name(number_));
    }
    const auto range = growing_->append(text);
    if (is_last) {
        sync();
        growing_.reset();
        ++number_;
    }
    return range;
}

void SegmentFiles::sync() {
    if (growing_) growing_->sync();
}

void SegmentFiles::publish_next(const base::TorrentId& id) {
    if (folder_.disk.exists(growing_path(first_unpublished_))) publish(first_unpublished_, id);
    ++first_unpublished_;
}

void SegmentFiles::publish(std::int64_t number, const base::TorrentId& id) {
    auto& disk = folder_.disk;
    const auto from = growing_path(number);
    const auto to = folder_.segment(number);
    if (torrent_of(from, number) != id) folder_.findings->throw_damage({from});
    disk.create_folder(folder_.segments());
    const auto existing = torrent_of(to, number);
    if (existing != id) {
        if (existing) {  // It can have the only copy of a branch that the operator has left.
            disk.remove(to + ".replaced");
            static_cast<void>(disk.link(to, to + ".replaced"));
        }
        // A power failure during a rename between two folders could lose both names.
        disk.remove(to + ".new");
        disk.rename(disk.link(from, to + ".new") ? to + ".new" : from, to);
    }
    disk.sync_folder(folder_.segments());
    disk.remove(from);
}

bool SegmentFiles::replace(const chain::Segment& segment, const std::string& downloaded_path) {
    auto& disk = folder_.disk;
    if (torrent_of(downloaded_path, segment.number) != segment.id) return false;
    disk.open(downloaded_path)->sync();
    disk.create_folder(folder_.segments());
    disk.rename(downloaded_path, folder_.segment(segment.number));
    disk.sync_folder(folder_.segments());
    folder_.findings->remove_damage(folder_.segment(segment.number));
    return true;
}

std::optional<base::TorrentId> SegmentFiles::torrent_of(const std::string& path,
                                                        std::int64_t number) const {
    const auto file = folder_.disk.open(path);
    if (file == nullptr || file->size() == 0) return std::nullopt;
    base::TorrentHasher hasher;
    for (std::uint64_t offset = 0; offset < file->size(); offset += kCheckStepBytes)
        hasher.add(file->read_at(offset, kCheckStepBytes));
    return hasher.id(base::segment_name(number));
}

std::optional<std::string> SegmentFiles::read(std::int64_t number, const FileRange& range) const {
    // This order also finds a file that another thread is publishing.
    auto file = folder_.disk.open(growing_path(number));
    if (file == nullptr) file = folder_.disk.open(folder_.segment(number));
    if (file == nullptr) return std::nullopt;
    return read_range(*file, range);
}

}  // namespace chain_store
