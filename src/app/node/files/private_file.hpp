// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "log/logger.hpp"
#include "node/options.hpp"
#include "private_data/store.hpp"

namespace node {

/// Returns when the last backup has begun.  Its mark lacks that time if a restore has written it.
std::optional<base::Time> read_backup_time(const std::string& home);

/// The store of private values in the data directory.  It tells the operator about damage.
class PrivateFile {
  public:
    /// Throws StartupError if the file was written with another key, and std::system_error.
    PrivateFile(const Options& options, disk::Disk& disk, jose::RandomBytes random_bytes,
                std::function<void()> note_progress, const logging::Logger& log);

    [[nodiscard]] private_data::Store& store() { return store_; }
    /// Returns when the changes are on the disk.
    void write();

  private:
    void restrict_access() const;
    void log_damage();

    std::string path_;
    const logging::Logger& log_;
    private_data::Store store_;
    std::int64_t logged_lines_ = 0;
};

}  // namespace node
