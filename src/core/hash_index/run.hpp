// SPDX-License-Identifier: Apache-2.0
// The file of a run has its entries, its mark, zeros, and two numbers that end a page: how many
// entries there are, and the size of the mark.  Then the checksums of all these pages follow.
//
// A page is compared only at its first use, but the system can read it from the disk again later.
// So each entry also ends with a checksum: a wrong one could make its owner erase something else.
#pragma once
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/hash.hpp"
#include "disk/disk.hpp"
#include "ledger/checked_bytes.hpp"
#include "ledger/private_values/key_directory.hpp"

namespace hash_index {

struct Entry {
    base::Hash key;
    std::string_view value;  // empty if the key was erased
};

/// An immutable file with entries in the order of their keys.  Any thread may read it.  All
/// functions throw ledger::DamagedFile.
class Run {
  public:
    Run(disk::Disk& disk, const ledger::DamageReporter& file, std::size_t value_bytes);

    [[nodiscard]] std::uint64_t size() const { return count_; }
    /// The value is valid as long as the run.
    [[nodiscard]] Entry at(std::uint64_t position) const;
    /// If it returns false, no key has the same first 8 bytes as `key`.
    [[nodiscard]] bool may_have(const base::Hash& key) const;
    [[nodiscard]] std::optional<Entry> find(const base::Hash& key) const;
    /// Returns the position of the first key that is not below `key`.
    [[nodiscard]] std::uint64_t lower_bound(const base::Hash& key) const;
    [[nodiscard]] const std::string& mark() const { return mark_; }
    /// Compares about 1 MiB with its checksums.  Returns the next offset, or 0 at the end.
    [[nodiscard]] std::uint64_t check_part(std::uint64_t offset) const;

  private:
    [[nodiscard]] base::Hash key_at(std::uint64_t position) const;
    /// Like `lower_bound`, but a damaged key can mislead it.
    [[nodiscard]] std::uint64_t search(const base::Hash& key) const;
    void check_neighbours(std::uint64_t position) const;
    void make_directory_if_due() const;

    std::size_t entry_bytes_;
    ledger::CheckedBytes bytes_;
    std::uint64_t count_ = 0;
    std::string mark_;
    mutable std::atomic<std::uint64_t> searches_{0};  // without a directory
    mutable std::atomic<bool> has_directory_{false};
    mutable std::unique_ptr<const ledger::KeyDirectory> directory_;  // is set once, before the flag
};

/// Writes PATH.new, and renames it when it is complete.  It cannot continue after an exception.
class RunWriter {
  public:
    RunWriter(disk::Disk& disk, std::string path, std::size_t value_bytes);

    /// Requires: the keys rise.
    void add(const Entry& entry);
    /// Returns when the run and its name are on the disk.
    void finish(std::string_view mark);

  private:
    void write_pages();

    disk::Disk& disk_;
    std::string path_;
    std::size_t value_bytes_;
    std::unique_ptr<disk::File> file_;
    std::string unwritten_;
    std::string sums_;
    std::uint64_t count_ = 0;
};

}  // namespace hash_index
