// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "ledger/witnesses.hpp"

namespace chain {

struct BlockSummary;
struct ValidBlock;

/// The keys whose votes for this checkpoint count.  Its own state names them.
const std::vector<base::KeyId>& voters_of(const BlockSummary& checkpoint);
/// The source that every vote for this checkpoint must name.  Its own state determines it.
ledger::Checkpoint source_of(const ValidBlock& checkpoint);

/// The payload of the only valid vote for this checkpoint.
std::string vote_payload(const ValidBlock& checkpoint);

/// Refuses with `wrong_network`, 6.01 to 6.03, 6.06 or `bad_signature`.  The result depends only on
/// the vote and the state after the target, so it is the same in every block and for a vote that is
/// not in a block.  Requires: `target` is the block that the vote names.
base::RuleResult<void> validate_vote(const ledger::Vote& vote, const ValidBlock& target,
                                     ledger::ValidationCache& cache);

/// Applies a vote that is an entry of a block on `parent`.  Refuses with rules of chapters 2, 4
/// and 6.
base::RuleResult<ledger::Receipt> apply_vote(const ledger::Vote& vote, const ValidBlock& parent,
                                             ledger::Overlay& changes,
                                             ledger::ValidationCache& cache);

}  // namespace chain
