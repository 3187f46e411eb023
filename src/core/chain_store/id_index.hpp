// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <mutex>
#include <vector>

#include "chain_store/derived_file.hpp"

namespace chain_store {

/// The file `ids`, which finds the position of a block by its id.  It has one hash table for every
/// 8,192 blocks, and the table of the newest blocks is in memory.  A search reads about two slots
/// of each table, whatever id a peer asks for.  One thread may write while any thread searches.
class IdIndex {
  public:
    static constexpr std::string_view kName = "ids";
    static constexpr std::uint64_t kTableBlocks = 8'192;

    explicit IdIndex(const StoreFolder& folder) : file_{folder, kName} {}

    /// Must be called first.  Drops the tables that are not complete with `count` blocks.
    void open(std::uint64_t count);
    /// Adds the missing ids below the position `count`, and syncs the tables that they complete.
    void extend(std::uint64_t count, const std::function<base::BlockId(std::uint64_t)>& id_at);
    /// Returns the positions that can have this id.  The caller compares the whole id.
    [[nodiscard]] std::vector<std::uint64_t> candidates(const base::BlockId& id) const;
    /// Reads a complete table again, and throws if it is damaged.
    void check_table(std::uint64_t table) const;

  private:
    void write_table();

    DerivedFile file_;
    std::uint64_t count_ = 0;
    mutable std::mutex mutex_;  // for the members below; it is never held during a sync
    std::uint64_t tables_ = 0;
    mutable std::uint64_t checked_tables_ = 0;
    disk::Mapping mapping_;
    std::string newest_table_;
};

}  // namespace chain_store
