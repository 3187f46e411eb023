// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "backup/backup_manifest.hpp"
#include "os/file.hpp"

namespace backup {

using Sink = std::function<void(std::string_view)>;
/// Returns the next `count` bytes, or fewer at the end.
using Source = std::function<std::string(std::size_t count)>;

/// Receives the files of a backup.
class Output {
  public:
    using Fill = std::function<void(const Sink&)>;

    Output() = default;
    virtual ~Output() = default;
    Output(const Output&) = delete;
    Output& operator=(const Output&) = delete;

    /// Adds a file with all that `fill` passes to its argument.
    virtual BackupFile write(const std::string& name, const Fill& fill) = 0;
    /// Completes the backup.
    virtual void write_lists(const BackupManifest& manifest) = 0;
    /// Returns the directory in which the written files can be read, or an empty text.
    [[nodiscard]] virtual std::string folder() const { return {}; }

    BackupFile write_text(const std::string& name, std::string_view text);
    /// Copies at most `bytes_max` bytes.
    BackupFile copy(const std::string& name, const os::File& from,
                    std::int64_t bytes_max = INT64_MAX);
};

}  // namespace backup
