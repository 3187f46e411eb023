// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <string_view>
#include <vector>

namespace postgres {

/// A Bloom filter of 16 MiB for the keys of records.  It errs for 2 % of new keys when it has ten
/// million.  Crafted keys can only make it err more often.
class KeyFilter {
  public:
    /// Adds the key.  Returns false if it was certainly not added before.
    bool add(std::string_view collection, std::string_view key) {
        const std::hash<std::string_view> hash;
        const auto bits = hash(key) + 31 * hash(collection);
        bool was_there = true;
        for (const auto index : {bits % kBits, bits / kBits % kBits}) {
            was_there = was_there && bits_[index];
            bits_[index] = true;
        }
        return was_there;
    }

  private:
    static constexpr std::size_t kBits = std::size_t{1} << 27;
    std::vector<bool> bits_ = std::vector<bool>(kBits);
};

}  // namespace postgres
