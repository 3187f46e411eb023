// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>

#include "chain/valid_block.hpp"

namespace chain {

/// The context of a transaction in a block that is mined on `tip` now.  It refers to `tip`.
inline ledger::TxContext next_block_context(const ValidBlock& tip, base::Time now) {
    // The time of a block is later than that of its parent, even if our clock is behind.
    const base::Time time{std::max(now.seconds, tip.header().iat.seconds + 1)};
    const auto difficulty = next_difficulty(header_parent(tip), tip.params());
    return {tip.network, tip.height().next(), time, tip.params(), tip.state, difficulty};
}

}  // namespace chain
