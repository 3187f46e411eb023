// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/hash.hpp"

namespace ledger {

/// An immutable map from hashes to texts, for entries that wait to be saved.  It is cheap to copy.
///
/// New entries form a sorted layer, which is merged with the layers below it until the next one is
/// four times as large.  A search reads about one word of each layer, while one in a Trie follows
/// 15 pointers or more.  In return, a replaced entry keeps its memory.
class LayeredMap {
  public:
    using Entry = std::pair<base::Hash, std::string>;
    using Entries = std::vector<Entry>;

    /// Shares the entries, which can have any order.  The last one with a key counts.
    [[nodiscard]] LayeredMap with(std::shared_ptr<const Entries> entries) const;

    // These return null if there is no such entry.  A result is valid as long as the map.
    [[nodiscard]] const std::string* find(const base::Hash& key) const;
    [[nodiscard]] const Entry* lower_bound(const base::Hash& key) const;
    [[nodiscard]] const Entry* upper_bound(const base::Hash& key) const;

    /// Visits the entries in the order of their keys.
    void for_each(const std::function<void(const base::Hash&, const std::string&)>& visit) const;

  private:
    struct Layer;

    [[nodiscard]] const Entry* find_bound(const base::Hash& key, bool excludes_key) const;

    std::shared_ptr<const Layer> top_;
};

}  // namespace ledger
