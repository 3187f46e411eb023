// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "chain/chain.hpp"

namespace chain {

/// A block without nonce and signature.
struct Draft {
    base::BlockId parent;
    base::KeyId miner;
    Header header;  // without nonce
    std::vector<std::string> entries;
    std::shared_ptr<const ExecutionResult> execution = nullptr;  // for Chain::keep_draft
    bool is_follow_up = false;

    [[nodiscard]] std::int64_t attempts() const { return attempts_needed(header, is_follow_up); }
};

/// Makes a draft with those entries that are valid and fit, in their order.  Requires: `time` is
/// at least `earliest_time`.
Draft draft_block(const ValidBlockPtr& parent, const std::vector<std::string>& entries,
                  base::Time time, const base::KeyId& miner, ledger::ValidationCache& cache);

/// Turns the draft of a full block into that of a follow-up block.
void make_follow_up(Draft& draft);

/// Returns the part of the block token before the payload, with its dot.
std::string draft_protected_header(const base::KeyId& miner);

/// Returns the text that the miner's key signs.
std::string draft_signing_input(const Draft& draft, std::string_view nonce);

}  // namespace chain
