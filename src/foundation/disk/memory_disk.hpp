// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "disk/disk.hpp"

namespace disk {

/// A MemoryDisk throws this instead of writing when it has no power.  It is no std::exception, so
/// that the code under test does not handle it.
struct PowerCut {};

/// Returns a number below `bound`.
using Random = std::function<std::uint64_t(std::uint64_t bound)>;

class MemoryContent;

/// A disk in memory for tests and the simulator, which loses what disk.hpp allows a disk to lose.
/// Not thread-safe, but any thread may read a mapping.
class MemoryDisk final : public Disk {
  public:
    /// A file cannot grow by more than `growth_max` bytes while it is mapped.  A mapping reserves
    /// that much address space.
    explicit MemoryDisk(std::uint64_t growth_max = std::uint64_t{64} << 20U)
        : growth_max_{growth_max} {}
    MemoryDisk(const MemoryDisk&) = delete;
    MemoryDisk& operator=(const MemoryDisk&) = delete;

    [[nodiscard]] std::unique_ptr<File> open(const std::string& path) override;
    [[nodiscard]] std::unique_ptr<File> create(const std::string& path) override;
    void rename(const std::string& from, const std::string& to) override;
    [[nodiscard]] bool link(const std::string& from, const std::string& to) override;
    void remove(const std::string& path) override;
    [[nodiscard]] bool exists(const std::string& path) const override;
    void create_folder(const std::string& path) override;
    [[nodiscard]] std::vector<std::string> list(const std::string& folder) const override;
    void sync_folder(const std::string& folder) override;
    [[nodiscard]] std::uint64_t free_bytes() const override;

    /// The number of writes so far.  Every call that changes or syncs something is a write.
    [[nodiscard]] std::uint64_t writes() const { return writes_; }
    /// Lets `count` more writes succeed.  All later ones throw PowerCut, until a restart.
    void cut_power_after(std::uint64_t count) { writes_max_ = writes_ + count; }
    /// Simulates a power failure and the next boot: `random` chooses which unsynced changes
    /// survive.  If it always returns 0, none does.  Requires: the files are opened again.
    void restart(const Random& random);
    /// Simulates `kill -9`: writes succeed again, and what was unsynced is kept and stays unsynced.
    void restart_process() { writes_max_.reset(); }

    /// Limits the sum of the sizes of all files that have a name.
    void set_capacity(std::uint64_t bytes) { capacity_ = bytes; }
    [[nodiscard]] std::uint64_t used_bytes() const;
    /// The sorted paths of all files.
    [[nodiscard]] std::vector<std::string> files() const;
    /// Flips the lowest bit of a byte, also in the mappings.  Requires: the byte exists.
    void damage(const std::string& path, std::uint64_t offset);

  private:
    class OpenFile;
    /// The content of each path, which is null for a folder.
    using Names = std::map<std::string, std::shared_ptr<MemoryContent>>;
    /// An atomic change of one folder.  One of the two paths can be empty.
    struct FolderChange {
        std::string removed;
        std::string added;
        std::shared_ptr<MemoryContent> content;

        void apply_to(Names& names) const;
    };

    void count_write();
    void require(const std::string& path) const;
    void change_folder(FolderChange change);

    std::uint64_t growth_max_;
    Names names_;
    Names synced_names_;
    std::map<std::string, std::vector<FolderChange>> unsynced_;  // by folder
    std::uint64_t writes_ = 0;
    std::optional<std::uint64_t> writes_max_;
    std::optional<std::uint64_t> capacity_;
};

}  // namespace disk
