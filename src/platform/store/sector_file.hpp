// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace store {

/// A small file that changes often.  It has mode 0600.
///
/// Replacing a file takes two syncs, and frees a block of the file system.  But a disk writes one
/// sector either completely or not at all.  So a text of the same length is written in place, with
/// one sync.  Give it a checksum, so that a disk that breaks this promise is noticed.
class SectorFile {
  public:
    static constexpr std::size_t kSectorBytes = 512;

    explicit SectorFile(std::string path) : path_{std::move(path)} {}

    /// Returns when the text is on the disk.  After a crash, the file has the old or the new text.
    /// Throws std::system_error.
    void write(std::string_view text);

  private:
    std::string path_;
    /// Until this object has replaced the file, a power failure could bring back an older one.
    bool is_name_synced_ = false;
};

/// Writes a text of at most one sector in place, which needs no free space.  Returns false if the
/// file is missing or has another length.  Throws std::system_error.
[[nodiscard]] bool overwrite_sector(const std::string& path, std::string_view text);

}  // namespace store
