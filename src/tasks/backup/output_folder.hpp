// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "backup/output.hpp"

namespace backup {

/// A directory into which `backup` or `restore` writes new files.  Only its owner can read them.
/// All functions throw std::system_error.
class OutputFolder final : public Output {
  public:
    /// Creates the directory unless it exists.  Requires: it has no files of others.
    explicit OutputFolder(std::filesystem::path path);
    /// Deletes all that was written, unless `keep` was called.
    ~OutputFolder() override;
    OutputFolder(const OutputFolder&) = delete;
    OutputFolder& operator=(const OutputFolder&) = delete;

    /// Creates a file, and syncs it.  The checksum is computed from the new file.
    BackupFile write(const std::string& name, const Fill& fill) override;
    void write_lists(const BackupManifest& manifest) override;
    [[nodiscard]] std::string folder() const override { return path_; }
    /// Returns when the names of all files are on the disk.
    void sync() const;
    /// Deletes all that was written.
    void clear();
    void keep() { is_kept_ = true; }

  private:
    std::filesystem::path path_;
    bool was_created_;
    std::vector<std::filesystem::path> written_;  // each folder before its files
    bool is_kept_ = false;
};

/// Calls `use` with the content of a file.  Throws std::system_error.
void read_mapped(const std::string& folder, const std::string& name,
                 const std::function<void(std::string_view)>& use);

/// Throws UsageError unless the directory is missing, or has only entries with these names.
void require_empty_folder(const std::string& path, std::initializer_list<std::string_view> ignored,
                          const std::string& advice);

}  // namespace backup
