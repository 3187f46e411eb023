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
};

/// Makes a draft with those entries that are valid and fit, in their order.  Requires: `time` is
/// after the time of the parent.
Draft draft_block(const ValidBlockPtr& parent, const std::vector<std::string>& entries,
                  base::Time time, const base::KeyId& miner, ledger::ValidationCache& cache);

/// Returns the part of the block token before the payload, with its dot.
std::string draft_protected_header(const base::KeyId& miner);

/// Returns the text that the miner's key signs.
std::string draft_signing_input(const Draft& draft, std::string_view nonce);

}  // namespace chain
