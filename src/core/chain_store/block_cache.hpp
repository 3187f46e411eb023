// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>
#include <list>
#include <mutex>
#include <optional>

#include "chain/block_summary.hpp"

namespace chain_store {

/// The decoded blocks that were read last.  Any thread may call it.
class BlockCache {
  public:
    /// Counts the encoded bytes of the blocks.  Decoded, they need a few times as much.
    static constexpr std::uint64_t kBytesMax = 8 << 20;
    static constexpr std::size_t kBlocksMax = 64;

    [[nodiscard]] std::optional<chain::ExecutedBlock> find(base::Height height) {
        const std::scoped_lock lock{mutex_};
        const auto found = std::ranges::find(items_, height, &Item::height);
        if (found == items_.end()) return std::nullopt;
        items_.splice(items_.begin(), items_, found);
        return found->block;
    }

    /// The newest block stays even if it exceeds the limit, because its reader often comes back.
    void add(const chain::ExecutedBlock& block, std::uint64_t bytes) {
        const std::scoped_lock lock{mutex_};
        items_.push_front({block.height(), bytes, block});
        bytes_ += bytes;
        while (items_.size() > kBlocksMax || (bytes_ > kBytesMax && items_.size() > 1)) {
            bytes_ -= items_.back().bytes;
            items_.pop_back();
        }
    }

  private:
    struct Item {
        base::Height height;
        std::uint64_t bytes;
        chain::ExecutedBlock block;
    };

    std::mutex mutex_;
    std::list<Item> items_;  // the most recently used first
    std::uint64_t bytes_ = 0;
};

}  // namespace chain_store
