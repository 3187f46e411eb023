// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <bit>
#include <cstdint>
#include <cstring>
#include <functional>
#include <vector>

#include "base/hash.hpp"

namespace ledger {

/// Returns the first 8 bytes of a key, as a number that rises with the keys.
inline std::uint64_t prefix_of(const base::Hash& key) {
    std::uint64_t prefix = 0;
    std::memcpy(&prefix, key.data(), sizeof prefix);
    return std::endian::native == std::endian::little ? std::byteswap(prefix) : prefix;
}

/// The usual order of keys, but faster.
struct KeyOrder {
    bool operator()(const base::Hash& a, const base::Hash& b) const {
        return prefix_of(a) == prefix_of(b) ? a < b : prefix_of(a) < prefix_of(b);
    }
};

/// Some neighbours among sorted keys, and the bounds of their prefixes.
struct KeyRange {
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
    std::uint64_t lowest = 0;
    std::uint64_t highest = UINT64_MAX;
};

/// Says where a prefix lies among sorted keys, and whether one of them can have it.  It divides the
/// prefixes into equal buckets.  Each has a position and a Bloom filter of one word.  It is
/// immutable, and takes 2 bytes for each key.
class KeyDirectory {
  public:
    /// Requires: there are fewer than 2^32 keys.
    KeyDirectory(std::uint64_t count, const std::function<std::uint64_t(std::uint64_t)>& prefix_at);

    /// Returns true for each prefix of a key, and for about 2 % of the others.
    [[nodiscard]] bool may_have(std::uint64_t prefix) const;
    /// All keys before the result have a lower prefix, and all behind it have a higher one.
    [[nodiscard]] KeyRange find_range(std::uint64_t prefix) const;

  private:
    std::vector<std::uint64_t> filters_;
    std::vector<std::uint32_t> begins_;  // of each bucket, and then the number of keys
    std::uint64_t bucket_width_;
};

}  // namespace ledger
