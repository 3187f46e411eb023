// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "disk/disk.hpp"
#include "ledger/checked_bytes.hpp"

namespace chain_store {

/// The folder of the generations.  It holds a reference to each large mapping, so that a thread
/// that drops a state never has to free a deleted file.
class GenerationFolder {
  public:
    /// `folder` has the path of the folder, and the receiver of damage in its files.
    GenerationFolder(disk::Disk& disk, ledger::DamageReporter folder);

    [[nodiscard]] disk::Disk& disk() const { return *disk_; }
    [[nodiscard]] const std::string& path() const { return folder_.path; }
    [[nodiscard]] std::string path_of(std::string_view name) const;
    [[nodiscard]] ledger::DamageReporter reporter_for(std::string_view name) const;
    /// Opens a file and cuts it to `size`.  Throws ledger::DamagedFile if it is missing or shorter.
    [[nodiscard]] std::unique_ptr<disk::File> open(std::string_view name, std::uint64_t size) const;

    void keep(std::shared_ptr<const ledger::MappedPages> mapping);
    void close_unused_files();

  private:
    disk::Disk* disk_;
    ledger::DamageReporter folder_;
    std::vector<std::shared_ptr<const ledger::MappedPages>> mappings_;
};

/// A file that only grows, and NAME.sums with the checksum of each complete page.  The owner stores
/// `end()` elsewhere.  A function that throws disk::NoSpace can be called again.
class SummedFile {
  public:
    static constexpr const char* kSuffix = ".sums";

    /// Creates an empty file.
    SummedFile(GenerationFolder& folder, const std::string& name);
    /// Opens a file and drops what follows `end`.  Throws ledger::DamagedFile.
    SummedFile(GenerationFolder& folder, const std::string& name, const ledger::FileEnd& end);
    /// Writes and syncs the checksums of a file that the caller then renames to `name`.
    static ledger::FileEnd write_sums(GenerationFolder& folder, const std::string& name,
                                      const disk::File& file);

    [[nodiscard]] std::uint64_t size() const { return pages_.size(); }
    [[nodiscard]] ledger::FileEnd end() const { return pages_.end(); }
    void append(std::string_view bytes);
    void sync();

    /// Returns all bytes.  The results share their mapping until the file outgrows it.
    [[nodiscard]] ledger::CheckedBytes bytes();
    /// Returns all bytes in a new mapping that reads ahead.
    [[nodiscard]] ledger::CheckedBytes bytes_for_scan();
    /// Reads whole pages without the mapping: at least `count` bytes, or all that remain.  Throws
    /// ledger::DamagedFile.  Requires: a page of the file begins at `offset`.
    [[nodiscard]] std::string read_pages(std::uint64_t offset, std::uint64_t count) const;

  private:
    /// Computes the checksums of a sequence of bytes.
    class PageSums {
      public:
        /// Requires: `size` is a multiple of the size of a page.
        explicit PageSums(std::uint64_t size = 0) : size_{size} {}
        void add(std::string_view bytes);
        [[nodiscard]] std::uint64_t size() const { return size_; }
        [[nodiscard]] ledger::FileEnd end() const;
        [[nodiscard]] const std::string& unwritten() const { return unwritten_; }
        void write_to(disk::File& sums);

      private:
        std::uint64_t size_;
        std::string last_page_;
        std::string unwritten_;
    };

    std::shared_ptr<const ledger::MappedPages> map(std::uint64_t capacity, disk::Access access);

    GenerationFolder* folder_;
    ledger::DamageReporter damage_;
    std::unique_ptr<disk::File> file_;
    std::unique_ptr<disk::File> sums_;
    PageSums pages_;
    std::shared_ptr<const ledger::MappedPages> mapping_;
};

}  // namespace chain_store
