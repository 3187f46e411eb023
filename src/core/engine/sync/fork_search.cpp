// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/fork_search.hpp"

#include <algorithm>

#include "engine/consensus/known_blocks.hpp"

namespace engine {

std::optional<base::BlockId> ForkSearch::read(const wire::Headers& message,
                                              const chain::Chain& chain,
                                              ledger::ValidationCache& cache) {
    for (const auto& text : message.tokens) {
        const auto token = chain::parse_block_token(text);
        if (!token || !read_header(*token, chain, cache)) return std::nullopt;
    }
    if (!message.more || message.tokens.empty() || !last_) return std::nullopt;
    return last_->id;
}

bool ForkSearch::read_header(const chain::BlockToken& token, const chain::Chain& chain,
                             ledger::ValidationCache& cache) {
    const auto& tip = *chain.tip();
    const ledger::Checkpoint block{token.header.height, token.id};
    const ledger::Checkpoint parent{{block.height.value - 1}, token.header.prev};
    const auto is_ours = [&](const ledger::Checkpoint& other) {
        if (other.height.value <= 0) return other == ledger::Checkpoint{{0}, chain.genesis()->id()};
        return other.height <= tip.height() && !is_before_snapshot(chain, other.height) &&
               tip.id_at(other.height) == other.id;
    };
    if (last_ ? *last_ != parent : !is_ours(parent)) return false;
    last_ = block;
    if (!fork_) {
        if (block.height > tip.height() || is_before_snapshot(chain, block.height)) return false;
        if (is_ours(block)) return true;
        fork_ = block;
    }
    // A branch with a final block is at least this long.  Most abandoned ones are shorter.
    const base::Height continued{fork_->height.value + tip.params().checkpoint_interval};
    if (block.height == continued) {
        const auto miner = cache.wallets.find_by_key(tip.state, token.jws.kid);
        is_mined_ =
            miner && miner->has_role("miner") && cache.verifier.verify(token.jws, miner->key);
    }
    const auto pin = chain.missing_pin();
    has_pin_ = has_pin_ || pin == block;
    return block.height < (pin ? std::max(continued, pin->height) : continued);
}

std::optional<ledger::Checkpoint> ForkSearch::conflict(const chain::Chain& chain,
                                                       bool is_member) const {
    const auto final = std::min(claimed_final_, chain.final()->height());
    return fork_ && fork_->height <= final && (is_member || is_mined_) ? fork_ : std::nullopt;
}

}  // namespace engine
