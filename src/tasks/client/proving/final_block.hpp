// SPDX-License-Identifier: Apache-2.0
// Lets a node that is not trusted prove which block is final at a height.
#pragma once
#include <string>

#include "base/id.hpp"
#include "chain/block.hpp"
#include "client/node.hpp"
#include "ledger/vote.hpp"

namespace client {

/// What the user trusts, as typed.  If both are empty, it is the network of the data directory.
struct CheckTrust {
    std::string network;  // id
    std::string pin;      // HEIGHT.ID
};

/// The block with which the proof must begin.
ledger::Checkpoint find_trusted_start(const CheckTrust& trust, const std::string& home);

/// Returns the final block at this height.  Throws RefusedError if the node does not prove it.
chain::BlockToken prove_final_block(const Node& node, const ledger::Checkpoint& start,
                                    const CheckTrust& trust, base::Height height);

}  // namespace client
