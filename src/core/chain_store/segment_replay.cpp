// SPDX-License-Identifier: Apache-2.0
#include "chain_store/segment_replay.hpp"

#include <utility>

namespace chain_store {

SegmentReplay::SegmentReplay(StoreFolder folder, const chain::BlockSummary& after,
                             std::optional<ledger::Checkpoint> pinned)
    : folder_{std::move(folder)},
      pinned_{pinned},
      previous_{after.height(), after.id()},
      next_number_{after.segments.number + (after.segments.complete_id ? 1 : 0)},
      skipped_bytes_{after.segments.complete_id ? 0
                                                : static_cast<std::uint64_t>(after.segments.bytes)},
      has_ended_{!after.segments.is_known} {}

std::optional<chain::Block> SegmentReplay::next() {
    if (!has_ended_ && (!unread_.empty() || open_next_file()))
        if (auto block = read_block()) return block;
    has_ended_ = true;
    mapping_.reset();
    return std::nullopt;
}

bool SegmentReplay::open_next_file() {
    const auto file = folder_.disk.open(folder_.segment(next_number_++));
    if (file == nullptr || file->size() <= skipped_bytes_) return false;
    mapping_ = file->map(file->size(), disk::Access::sequential);
    unread_ = {mapping_.get(), file->size()};
    unread_.remove_prefix(std::exchange(skipped_bytes_, 0));
    has_read_from_file_ = false;
    return true;
}

std::optional<chain::Block> SegmentReplay::read_block() {
    auto block = chain::read_next_block(unread_);
    if (!block || block->token.header.prev != previous_.id ||
        block->token.header.entries_root != chain::merkle_root(block->entries)) {
        // A file that does not continue the chain at all can belong to another branch.
        if (has_read_from_file_ || !pinned_)
            folder_.findings->add_repair(
                {"The file " + folder_.segment(next_number_ - 1) + " is damaged after block " +
                     std::to_string(previous_.height.value) +
                     ". The node takes the later blocks from blocks.log or from its peers.",
                 true});
        return std::nullopt;
    }
    has_read_from_file_ = true;
    previous_ = {previous_.height.next(), block->token.id};
    if (pinned_ && pinned_->height == previous_.height && pinned_->id != previous_.id)
        return std::nullopt;
    return std::move(*block);
}

}  // namespace chain_store
