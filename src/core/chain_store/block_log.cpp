// SPDX-License-Identifier: Apache-2.0
#include "chain_store/block_log.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/assert.hpp"
#include "base/hash.hpp"
#include "chain_store/block_records.hpp"

namespace chain_store {

namespace {

constexpr std::uint64_t kBlockLogCopyBytes = 1U << 20U;
constexpr std::string_view kBlockLogHeaderStart = "# offset ";

std::string make_block_log_header(std::uint64_t begin) {
    if (begin == 0) return "";
    const auto digits = std::to_string(begin);
    return std::string{kBlockLogHeaderStart} + digits + ' ' + base::hex(base::sha256(digits)) +
           '\n';
}

/// Returns the offset of the first record, or 0 if the file has no intact header.
std::uint64_t read_block_log_header(const disk::File& file) {
    const auto text = file.read_at(0, 128);
    if (!text.starts_with(kBlockLogHeaderStart)) return 0;
    std::uint64_t begin = 0;
    std::from_chars(text.data() + kBlockLogHeaderStart.size(), text.data() + text.size(), begin);
    return text.starts_with(make_block_log_header(begin)) ? begin : 0;
}

void copy_block_log_bytes(const disk::File& from, std::uint64_t begin, std::uint64_t end,
                          disk::File& to) {
    for (auto at = begin; at < end; at += kBlockLogCopyBytes) {
        const auto count = std::min(kBlockLogCopyBytes, end - at);
        auto bytes = from.read_at(at, count);
        bytes.resize(count);  // keeps the offsets valid if someone has truncated the file
        to.append(bytes);
    }
}

}  // namespace

/// The file PATH.new, which is removed again unless it is committed.
class BlockLog::Replacement {
  public:
    Replacement(BlockLog& log, std::uint64_t begin) : log_{log}, path_{log.path_ + ".new"} {
        const auto header = make_block_log_header(begin);
        extent_ = {log_.disk_.create(path_), header.size(), begin, begin};
        extent_.file->append(header);
    }
    Replacement(const Replacement&) = delete;
    Replacement& operator=(const Replacement&) = delete;
    ~Replacement() {
        try {
            log_.disk_.remove(path_);
        } catch (...) {  // `open` removes the file
        }
    }

    [[nodiscard]] std::uint64_t end() const { return extent_.end; }

    /// Copies the records of `old` from `end()` up to `offset`, and syncs them.
    void copy_until(const Extent& old, std::uint64_t offset) {
        copy_block_log_bytes(*old.file, old.position_of(end()), old.position_of(offset),
                             *extent_.file);
        extent_.end = offset;
        extent_.file->sync();
    }

    std::uint64_t add(std::string_view lines) {
        const auto record = make_record_frame(lines).append(lines);
        extent_.file->append(record);
        return extent_.end += record.size();
    }

    void commit() {
        extent_.file->sync();
        log_.disk_.rename(path_, log_.path_);
        log_.set_extent(extent_);
        log_.disk_.sync_folder(disk::folder_of(path_));
    }

  private:
    BlockLog& log_;
    std::string path_;
    Extent extent_;
};

BlockLog::BlockLog(disk::Disk& disk, std::string path) : disk_{disk}, path_{std::move(path)} {}

BlockLog::OpenResult BlockLog::open(std::uint64_t from) {
    open_file();
    from = std::max(from, extent_.begin);
    const bool fits = is_between_records(from);
    const auto first = fits ? from : extent_.begin;
    auto result = check(first);
    if (result.damaged_bytes > 0) result.damaged_copy = keep_damaged_file();
    if (result.damaged_bytes > 0 || !fits) {
        repair(fits ? extent_.begin : from, first);
        return result;
    }
    if (result.unfinished_bytes > 0) {
        extent_.end -= static_cast<std::uint64_t>(result.unfinished_bytes);
        extent_.file->truncate(extent_.position_of(extent_.end));
    }
    // A killed process may have left the last record, or the name of the file, unsynced.
    extent_.file->sync();
    disk_.sync_folder(disk::folder_of(path_));
    return result;
}

void BlockLog::open_file() {
    disk_.remove(path_ + ".new");
    extent_.file = disk_.open(path_);
    if (!extent_.file) extent_.file = disk_.create(path_);
    extent_.begin = read_block_log_header(*extent_.file);
    extent_.header_bytes = make_block_log_header(extent_.begin).size();
    extent_.end = extent_.begin + extent_.file->size() - extent_.header_bytes;
}

bool BlockLog::is_between_records(std::uint64_t offset) const {
    if (offset == extent_.begin) return true;
    if (offset > extent_.end) return false;
    if (extent_.begin == 0) {
        // An unreadable first record can be a damaged header.  Then no offset is known.
        BlockRecords records{*extent_.file, 0, offset};
        if (!records.next() || records.skipped_bytes() > 0) return false;
    }
    const auto bytes = extent_.file->read_at(extent_.position_of(offset) - 1, 2);
    // A power failure can leave zeros instead of the last record.
    return bytes == "\n" || bytes == "\n#" || bytes == std::string{'\n', '\0'};
}

BlockLog::OpenResult BlockLog::check(std::uint64_t from) const {
    OpenResult result;
    const auto size = extent_.position_of(extent_.end);
    BlockRecords records{*extent_.file, extent_.position_of(from), size};
    while (records.next()) ++result.records;
    result.damaged_bytes = static_cast<std::int64_t>(records.skipped_bytes());
    (records.is_rest_unfinished() ? result.unfinished_bytes : result.damaged_bytes) +=
        static_cast<std::int64_t>(size - records.position());
    return result;
}

/// Writes a file with the bytes below `checked_from`, followed by the intact records.
void BlockLog::repair(std::uint64_t begin, std::uint64_t checked_from) {
    Replacement next{*this, begin};
    if (checked_from > extent_.begin) next.copy_until(extent_, checked_from);
    read(checked_from, [&](std::string_view lines, std::uint64_t) {
        next.add(lines);
        return true;
    });
    next.commit();
}

std::string BlockLog::keep_damaged_file() {
    std::string copy;
    for (int number = 1; copy.empty() || disk_.exists(copy); ++number)
        copy = path_ + ".damaged-" + std::to_string(number);
    // A hard link needs no disk space, but not every file system supports it.
    if (disk_.link(path_, copy)) return copy;
    const auto file = extent().file;
    copy_block_log_bytes(*file, 0, file->size(), *disk_.create(copy));
    return copy;
}

bool BlockLog::has_intact_header() const {
    const auto present = extent();
    return read_block_log_header(*present.file) == present.begin;
}

std::uint64_t BlockLog::read(std::uint64_t from, const Visitor& visit) const {
    const auto present = extent();
    const auto start = present.position_of(std::clamp(from, present.begin, present.end));
    const auto size = present.position_of(present.end);
    BlockRecords records{*present.file, start, size};
    while (const auto lines = records.next()) {
        const auto offset = present.begin + records.position() - present.header_bytes;
        if (!visit(*lines, offset)) return records.skipped_bytes();
    }
    return records.skipped_bytes() + size - records.position();
}

std::uint64_t BlockLog::append(std::string_view lines, const std::function<void()>& on_written) {
    const auto offset = append_unsynced(lines);
    if (on_written) on_written();
    sync();
    return offset;
}

void BlockLog::sync() {
    // The lock waits for a replacement whose name is not synced yet.
    const std::lock_guard lock{write_mutex_};
    extent().file->sync();
}

std::uint64_t BlockLog::append_unsynced(std::string_view lines) {
    const auto record = make_record_frame(lines).append(lines);
    const std::lock_guard lock{write_mutex_};
    auto present = extent();
    present.file->append(record);
    present.end += record.size();
    set_extent(present);
    return present.end;
}

void BlockLog::drop_before(std::uint64_t offset) {
    // Freeing the old file takes long, so `old` must outlive the lock.
    const auto old = extent();
    if (offset <= old.begin) return;
    JOT_ASSERT(offset <= old.end);
    Replacement next{*this, offset};
    // The steps are small because the sync of an append can have to wait for a sync of the copy.
    // The loop ends because appending is slower: each block is validated first.
    while (end() - next.end() > kBlockLogCopyBytes)
        next.copy_until(old, std::min(end(), next.end() + 16 * kBlockLogCopyBytes));
    const std::lock_guard lock{write_mutex_};
    next.copy_until(old, end());
    next.commit();
}

void BlockLog::rewrite(const std::function<void(const Add&)>& fill) {
    const auto old = extent();  // outlives the lock, as in `drop_before`
    const std::lock_guard lock{write_mutex_};
    Replacement next{*this, end()};
    fill([&](std::string_view lines) { return next.add(lines); });
    next.commit();
}

BlockLog::Extent BlockLog::extent() const {
    const std::lock_guard lock{extent_mutex_};
    return extent_;
}

void BlockLog::set_extent(Extent extent) {
    const std::lock_guard lock{extent_mutex_};
    extent_ = std::move(extent);
}

}  // namespace chain_store
