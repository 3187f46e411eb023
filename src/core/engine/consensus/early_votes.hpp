// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "ledger/vote.hpp"

namespace engine {

inline constexpr std::size_t kEarlyVotesMax = 8;  // of one witness

/// Keeps votes for checkpoints that this node does not have yet, because a vote can arrive before
/// its block.  Some of these blocks may never arrive, so memory is limited.  The limit is per
/// witness, so a malicious witness cannot displace the votes of others.
class EarlyVotes {
  public:
    [[nodiscard]] bool contains(const ledger::Vote& vote) const;
    /// If the witness has too many votes, its vote for the lowest checkpoint is removed.
    /// Requires: the signature of the vote is valid.
    void add(ledger::Vote vote);
    /// Removes the votes for this checkpoint and returns their tokens.
    std::vector<std::string> take(const base::BlockId& target);
    /// Removes votes for checkpoints up to the last final block, because they have no effect.
    void remove_up_to(base::Height final);

  private:
    std::map<base::KeyId, std::vector<ledger::Vote>> votes_;
};

}  // namespace engine
