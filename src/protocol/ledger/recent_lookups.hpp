// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <utility>

#include "base/hash.hpp"

namespace ledger {

/// The wallets or functions that were found in the state that was asked last.  All transactions of
/// a block read them from the same state, so each of them is looked up once per block.
template <class Key, class Value>
class RecentLookups {
  public:
    /// Calls `look_up` unless the result is known.  Requires: the result depends only on the key
    /// and on the records under `ledger_root`.  Null is not kept, because anyone can invent keys.
    std::shared_ptr<const Value> find(const base::Hash& ledger_root, const auto& key,
                                      const auto& look_up) {
        if (std::exchange(root_, ledger_root) != ledger_root || found_.size() >= kSizeMax) clear();
        if (const auto known = found_.find(key); known != found_.end()) return known->second;
        auto value = look_up();
        if (value != nullptr) found_.emplace(key, value);
        return value;
    }
    void clear() { found_.clear(); }

  private:
    static constexpr std::size_t kSizeMax = 10'000;

    base::Hash root_{};
    std::map<Key, std::shared_ptr<const Value>, std::less<>> found_;
};

}  // namespace ledger
