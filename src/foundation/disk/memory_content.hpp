// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "disk/memory_disk.hpp"

namespace disk {

/// The bytes of one file of a MemoryDisk: what a reader sees, and what a power failure would keep.
class MemoryContent {
  public:
    [[nodiscard]] const std::string& bytes() const { return bytes_; }
    [[nodiscard]] Mapping map(std::uint64_t bytes_max, std::uint64_t growth_max);

    /// Requires: the offset is not behind the end.
    void write(std::uint64_t offset, std::string_view bytes);
    void truncate(std::uint64_t size);
    void sync();
    void damage(std::uint64_t offset);
    /// Keeps, loses or tears each unsynced write.  Existing mappings no longer follow the file.
    void lose_unsynced(const Random& random);

  private:
    /// A write without bytes truncates the file at the offset.
    struct Write {
        std::uint64_t offset = 0;
        std::string bytes;
    };
    /// Each mapping has its own copy of the bytes, whose address never changes.
    struct MappedCopy {
        std::weak_ptr<char> data;
        std::uint64_t bytes_max = 0;
        std::uint64_t reserved_bytes = 0;
    };

    void update_mappings(std::uint64_t offset, std::string_view bytes);
    void persist(std::uint64_t offset, std::string_view bytes);
    void persist_some_sectors(const Write& write, const Random& random);

    std::string bytes_;
    std::string synced_;
    std::vector<Write> unsynced_;
    std::vector<MappedCopy> mappings_;
};

}  // namespace disk
