// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "attachments/chain_scanner.hpp"
#include "attachments/file_folder.hpp"
#include "attachments/file_index.hpp"
#include "attachments/file_options.hpp"
#include "attachments/workers.hpp"
#include "log/logger.hpp"

namespace attachments {

/// Keeps the folder and the index in step: it adds, checks and deletes files, and divides the
/// quota.  Not thread-safe.  A function that returns a bool and takes no file does one batch of
/// work, and returns true if more may be due.
class Inventory {
  public:
    /// Space for a transfer, which is free again when the last copy is destroyed on any thread.
    struct Reservation {
        std::string uploader;  // empty for a download
        std::int64_t bytes = 0;
    };
    using Room = std::shared_ptr<const Reservation>;
    /// Gets the torrent, or nullopt if the file cannot be read.
    using UseTorrent = std::function<void(const std::optional<std::string>&)>;

    /// `on_lost` is called for each stored file that is deleted or found damaged.
    Inventory(const FileOptions& options, FileIndex& index, Workers& workers,
              const logging::Logger& log, std::function<void(const FileId&)> on_lost);

    [[nodiscard]] const FileFolder& folder() const { return folder_; }
    [[nodiscard]] std::int64_t now() const { return now_; }
    void set_now(base::Time now) { now_ = now.seconds; }

    void add_naming(const Naming& naming, bool is_wanted);
    /// Call these two when the file is in the folder.  Returns false if it is gone again.
    bool add_upload(const FileId& file, const std::string& uploader);
    /// Returns nullopt if the file was erased meanwhile.
    std::optional<FileRow> add_download(const FileId& file);
    /// Corrects the row if the file has appeared or disappeared, for example by a restore.
    void compare_with_folder(FileRow& row);
    /// Adds the files that a new index lacks.
    bool list_folder();

    /// These two require that the index has all blocks of the whole chain.
    bool expire(const chain::ValidBlock& final);
    bool erase_private(const chain::ValidBlock& tip, const chain::ValidBlock& final);

    /// Hashes the file on another thread.
    void check(const FileId& file);
    void note_damage(const FileId& file);
    /// Checks each file once a month, at about 1 MiB or one file per second.
    void scrub();
    /// `use` is called at once, or later as a result of the workers.
    void make_torrent(const FileId& file, TorrentVersion version, UseTorrent use);

    /// Counts the cache as free.
    bool has_room(std::int64_t bytes);
    /// Deletes cached files as needed.  Returns null if there is no room.
    Room reserve(std::int64_t bytes, const std::string& uploader = {});
    /// Those that still exist.
    std::vector<Room> reservations();

  private:
    std::int64_t count_lacking_bytes(std::int64_t bytes);
    void hash_later(const FileId& file, TorrentVersion version, UseTorrent use);
    void delete_bytes(FileRow& row);

    const FileOptions& options_;
    FileFolder folder_;
    FileIndex& index_;
    Workers& workers_;
    const logging::Logger& log_;
    std::function<void(const FileId&)> on_lost_;
    std::int64_t now_ = 0;
    std::int64_t next_scrub_ = 0;
    std::set<base::TorrentId> checking_;
    std::vector<std::weak_ptr<const Reservation>> reservations_;
};

/// The files and bytes on the disk, from the totals of the index.
FileIndex::Total count_stored(const std::array<FileIndex::Total, kFileKinds>& totals);

}  // namespace attachments
