// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/old_blocks.hpp"

#include <utility>

#include "ledger/limits.hpp"

namespace engine {

MissingHistory missing_history(const chain::ValidBlock& tip) {
    const auto end = tip.first_height();
    return {end, tip.summary_at(end).header().history_root};
}

bool proves_ids(const wire::OldIds& answer, chain::MerkleList known,
                const MissingHistory& history) {
    for (const auto& id : std::span{answer.ids}.first(answer.ids.size() - 1))
        known.append(base::view(id.hash));
    auto size = static_cast<std::uint64_t>(history.end.value);
    const auto last = base::view(answer.ids.back().hash);
    if (chain::root_of_path(last, known.size(), size, answer.path) != history.root) return false;
    // The path proves the last id.  Its hashes on the left side cover all earlier ids, and are the
    // complete subtrees of their list.
    auto sibling = answer.path.begin();
    auto subtree = known.peaks().rbegin();
    for (auto index = known.size(); index > 0; index /= 2, size = (size + 1) / 2) {
        if (index % 2 != 0 && *sibling != *subtree++) return false;
        if ((index ^ 1U) < size) ++sibling;
    }
    return true;
}

bool matches_id(const chain::Block& block, const base::BlockId& id) {
    return block.token.id == id &&
           block.token.header.entries_root == chain::merkle_root(block.entries);
}

std::optional<std::vector<chain::Block>> BlockAssembler::add(std::vector<std::string> lines,
                                                             std::span<const base::BlockId> ids) {
    std::vector<chain::Block> complete;
    for (auto& line : lines) {
        bytes_ += std::ssize(line) + 1;
        if (bytes_ > ledger::kBlockBytesCeiling) return std::nullopt;
        if (block_) {
            block_->entries.push_back(std::move(line));
        } else {
            auto token = chain::parse_block_token(line);
            if (!token || complete.size() == ids.size() || token->id != ids[complete.size()] ||
                token->header.entries_count > ledger::kBlockEntriesCeiling)
                return std::nullopt;
            block_ = chain::Block{std::move(*token), {}};
        }
        if (std::ssize(block_->entries) < block_->token.header.entries_count) continue;
        complete.push_back(std::move(*block_));
        *this = {};
    }
    return complete;
}

}  // namespace engine
