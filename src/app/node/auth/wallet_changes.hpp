// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"

namespace node {

/// Remembers which blocks have changed wallets or organisations.  Otherwise the token of each open
/// tab would read all blocks since its last use.  Not thread-safe.
class WalletChanges {
  public:
    /// Returns the blocks above `checked` that can have revoked the wallet or replaced its key.
    /// Requires: the node has these blocks.
    std::vector<base::Height> list_heights(const base::WalletId& wallet, base::Height checked,
                                           const chain::ValidBlock& tip);
    void forget_up_to(base::Height height);

  private:
    struct Change {
        base::Height height;
        std::string wallet;  // empty for an organisation
    };
    static std::deque<Change> read_changes(const chain::ValidBlock& tip, base::Height after,
                                           base::Height last);
    void extend(const chain::ValidBlock& tip, base::Height checked);

    // `changes_` has those of the blocks above `first_` and up to `last_`, in their order.
    base::Height first_;
    std::optional<ledger::Checkpoint> last_;
    std::deque<Change> changes_;
};

}  // namespace node
