// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "hash_index/index.hpp"
#include "private_data/stored_items.hpp"

namespace private_data {

/// Copies the items of a Store to a new log, which then has no erased lines.  It works in steps, in
/// the order of the keys, so the Store can go on changing.  An item that changes after its turn is
/// copied again, or is erased in the new log too.
///
/// Nothing relies on the copy before it is complete, so it can be dropped at any time.  After an
/// exception, it must be.
class Compaction {
  public:
    /// Returns the text that the new log gets for an item.
    using ReadLine = std::function<std::string(const Item&)>;

    /// Requires: the file does not exist, and the index is empty.  The index must outlive it.
    Compaction(disk::Disk& disk, const std::string& path, hash_index::Index& index)
        : log_{disk, path}, index_{index} {}

    /// Call this for each item that is added, updated or erased.
    void note_change(const base::Hash& key);
    /// Follows the changes, and reads up to `keys_max` further keys.  Returns when the lines are on
    /// the disk.  The caller saves the index.
    void advance(const StoredItems& items, const ReadLine& read_line, std::size_t keys_max);

    /// These three describe the copy after the last `advance`.
    [[nodiscard]] bool is_complete() const { return !next_; }
    [[nodiscard]] const Parties& parties() const { return parties_; }
    [[nodiscard]] const Totals& totals() const { return totals_; }

  private:
    void add_copy(Item item, const ReadLine& read_line);
    void erase_copy(const base::Hash& key);

    ErasableLog log_;
    hash_index::Index& index_;
    Parties parties_;
    Totals totals_;
    std::optional<base::Hash> next_ = base::Hash{};  // all earlier keys have had their turn
    std::set<base::Hash> changed_;
};

}  // namespace private_data
