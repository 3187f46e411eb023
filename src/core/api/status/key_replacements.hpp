// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>

#include "api/records/old_blocks.hpp"

namespace api {

/// Finds the admins whose key was replaced after they had approved a change.  The state does not
/// say when either happened, so this class reads the blocks since the proposal.  It remembers the
/// result for the final ones.  Not thread-safe.  Requires: all calls pass tips of one engine.
class KeyReplacements {
  public:
    /// `proposed` is the height of the proposal.  Returns nullopt if the node lacks some blocks, or
    /// if `blocks` has reached its limit.  In the second case, the next call gets further.
    std::optional<std::set<base::WalletId>> find(const std::string& change, base::Height proposed,
                                                 const chain::ValidBlock& tip,
                                                 LimitedBlocks& blocks);
    /// Forgets the changes that are not in this state.
    void forget_ended(const ledger::State& state);

  private:
    struct Search {
        base::Height next;  // the first block that was not read
        std::set<base::WalletId> approved = {};
        std::set<base::WalletId> replaced = {};

        void add(const std::string& change, const chain::ExecutedBlock& block);
    };

    std::map<std::string, Search> searches_;  // by change; they have read only final blocks
};

}  // namespace api
