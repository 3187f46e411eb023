// SPDX-License-Identifier: Apache-2.0
// How a block finds its ancestors, in memory and in the archive.
#include <algorithm>
#include <bit>

#include "base/assert.hpp"
#include "chain/valid_block.hpp"

namespace chain {

namespace {

/// The height to which the skip pointer of a block leads, as in Bitcoin's CBlockIndex.  It clears
/// low bits of the height, so that `ancestor` needs a logarithmic number of steps.
std::int64_t skip_height(std::int64_t height) {
    const auto clear_lowest = [](std::int64_t n) { return n & (n - 1); };
    if (height < 2) return 0;
    return (height & 1) != 0 ? clear_lowest(clear_lowest(height - 1)) + 1 : clear_lowest(height);
}

const Archive& archive_with(const ValidBlock& tip, base::Height height) {
    JOT_ASSERT(height.value >= 0 && height < tip.height() && tip.archive != nullptr);
    return *tip.archive;
}

/// The blocks with the heights from `first` to `end` - 1, as leaves of the tree of ids.
struct HistoryRange {
    std::int64_t first;
    std::int64_t end;
    [[nodiscard]] std::int64_t size() const { return end - first; }
    /// Where RFC 6962 divides the tree: the left part has the largest power of two below the size.
    [[nodiscard]] std::int64_t middle() const {
        return first +
               static_cast<std::int64_t>(std::bit_floor(static_cast<std::uint64_t>(size() - 1)));
    }
};

/// Returns the root of a subtree.  If it is complete and the left part of a larger subtree, the
/// last block in it has stored the root.
base::Hash history_subtree(const ValidBlock& tip, HistoryRange range) {
    const base::Height last{range.end - 1};
    const bool is_complete = std::has_single_bit(static_cast<std::uint64_t>(range.size()));
    if (is_complete && range.end / range.size() % 2 == 1)
        return tip.summary_at(last).history.last_subtree();
    if (range.size() == 1) return merkle_root({std::string{base::view(tip.id_at(last).hash)}});
    return merkle_node(history_subtree(tip, {range.first, range.middle()}),
                       history_subtree(tip, {range.middle(), range.end}));
}

}  // namespace

ValidBlock::ValidBlock(const ExecutedBlock& executed, ValidBlockPtr parent_block,
                       ledger::State after)
    : ExecutedBlock{executed}, parent{std::move(parent_block)}, state{std::move(after)} {
    if (parent == nullptr) return;
    archive = parent->archive;
    // If the height is not in memory, the pointer leads to the oldest block that is.
    const base::Height wanted{skip_height(height().value)};
    for (skip = parent.get(); skip->parent != nullptr && skip->height() > wanted;)
        skip = skip->skip->height() >= wanted ? skip->skip : skip->parent.get();
}

ValidBlock::~ValidBlock() {
    // The copy keeps the next ancestor alive, so each destructor ends at once.  Moving it would
    // race with the last read of another thread, because `use_count` does not synchronise.
    while (parent.use_count() == 1) parent = ValidBlockPtr{parent->parent};
}

const ValidBlock* ValidBlock::ancestor(base::Height wanted) const {
    if (wanted > height() || wanted.value < 0) return nullptr;
    const ValidBlock* block = this;
    while (block != nullptr && block->height() > wanted) {
        const bool can_skip = block->skip != nullptr && block->skip->height() >= wanted;
        block = can_skip ? block->skip : block->parent.get();
    }
    return block;
}

base::BlockId ValidBlock::id_at(base::Height wanted) const {
    if (const auto* block = ancestor(wanted)) return block->id();
    return archive_with(*this, wanted).id(wanted);
}

BlockSummary ValidBlock::summary_at(base::Height wanted) const {
    if (const auto* block = ancestor(wanted)) return *block;
    return archive_with(*this, wanted).summary(wanted);
}

std::string ValidBlock::text_at(base::Height wanted) const {
    if (const auto* block = ancestor(wanted)) return block_text(block->content);
    return archive_with(*this, wanted).text(wanted);
}

ExecutedBlock ValidBlock::block_at(base::Height wanted) const {
    if (const auto* block = ancestor(wanted)) return *block;
    return archive_with(*this, wanted).block(wanted);
}

std::optional<ledger::State> ValidBlock::state_at(base::Height wanted) const {
    if (const auto* block = ancestor(wanted)) return block->state;
    return archive_with(*this, wanted).state(wanted);
}

base::Height ValidBlock::first_height() const {
    return archive == nullptr ? base::Height{0} : archive->first_height();
}

bool ValidBlock::contains(const BlockSummary& block) const {
    if (block.height().value == 0) return block.id() == network;
    return block.height() <= height() && id_at(block.height()) == block.id();
}

ValidBlockPtr copy_block(const ValidBlock& block, const SavedBlock& saved) {
    auto copy = std::make_shared<ValidBlock>(block, nullptr, saved.state);
    copy->archive = saved.archive;
    copy->entries = block.entries;
    copy->digests = saved.digests;
    return copy;
}

ValidBlockPtr copy_block(const ValidBlock& block, const ValidBlockPtr& parent) {
    auto copy = std::make_shared<ValidBlock>(block, parent, block.state.moved_onto(parent->state));
    copy->entries = block.entries;
    copy->digests = block.digests.moved_onto(parent->digests);
    return copy;
}

const ValidBlock& common_ancestor(const ValidBlock& a, const ValidBlock& b) {
    for (const auto* block = &a; block != nullptr; block = block->parent.get())
        if (b.contains(*block)) return *block;
    const auto* block = &b;
    while (block != nullptr && !a.contains(*block)) block = block->parent.get();
    JOT_ASSERT(block != nullptr);
    return *block;
}

std::vector<base::Hash> history_path(const ValidBlock& tip, base::Height later,
                                     base::Height height) {
    std::vector<base::Hash> path;
    for (HistoryRange range{0, later.value}; range.size() > 1;) {
        const HistoryRange left{range.first, range.middle()};
        const HistoryRange right{range.middle(), range.end};
        const bool is_left = height.value < left.end;
        path.push_back(history_subtree(tip, is_left ? right : left));
        range = is_left ? left : right;
    }
    std::ranges::reverse(path);
    return path;
}

}  // namespace chain
