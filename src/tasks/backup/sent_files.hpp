// SPDX-License-Identifier: Apache-2.0
// What a data directory knows about the content of its place.  The daily backup writes the base,
// and the node writes the path, each only after restic has succeeded.  So after a kill, the files
// can only name too little, and the node sends some changes twice.
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "backup/backup_writer.hpp"
#include "backup/parts/erasable_data.hpp"
#include "backup/place.hpp"
#include "backup/snapshots.hpp"

namespace backup {

/// The daily backup that new increments continue.
struct Base {
    std::string name;   // see `name_backup`
    std::string sheet;  // see `name_sheet`
    Position position;
};

struct SentIncrement {
    std::string name;
    std::int64_t order = 0;
    std::int64_t level = 0;  // 0, or one more than that of the increments that it has replaced
    std::int64_t bytes = 0;
    Position position;
    FileNames files;
};

/// Throws std::system_error.
void note_base(const std::string& home, const Place& place, const Snapshot& backup,
               const BackupResult& result);
/// Stops the increments until the next daily backup, and makes that due.
void forget_base(const std::string& home);
/// Returns nullopt if no backup has reached this place, or if a pin has chosen another chain since.
std::optional<Base> read_base(const std::string& home, const Place& place);

// The readers return nothing if their file is missing, is damaged, or belongs to another base.
FileNames read_base_files(const std::string& home, const Base& base);
std::vector<SentIncrement> read_sent_path(const std::string& home, const Base& base);
void write_sent_path(const std::string& home, const Base& base,
                     const std::vector<SentIncrement>& path);

}  // namespace backup
