// SPDX-License-Identifier: Apache-2.0
// What the vectors about changes and their approval share.
#pragma once
#include <cstdint>
#include <string>

#include "network.hpp"

namespace vectors {

/// Returns a network with the admins founder, alice and bob, whose last block is block 2.  Alice is
/// a miner, too.  Carol is a registrar.
Network three_admins(std::int64_t version = 1);
/// Mines a block in which this wallet sends the action.  Returns the transaction.
std::string mine_action(Network& net, const std::string& who, const Json& action);
inline Json approve(const std::string& proposal) { return on_change("approve_change", proposal); }

/// What an approval does to its change.  `refused` means rule 5.21.
enum class Outcome { applied, open, refused };
/// Adds the chain with a next block in which `who` approves the change that the transaction
/// `proposal` has proposed.  Returns the chain with this block, or without it if it is refused.
Network add_approval(VectorFiles& out, const std::string& name, Network net, const std::string& who,
                     const std::string& proposal, Outcome outcome);

}  // namespace vectors
