// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "api/records/old_blocks.hpp"

namespace api {

/// Finds the recent blocks in which transactions have failed.  The web page asks after each block,
/// so this class remembers which final blocks it does not need to read again.  Not thread-safe.
class RefusalSearch {
  public:
    using Visitor = std::function<void(const chain::ExecutedBlock&)>;

    /// Visits the blocks since `oldest` with a failed transaction of this wallet, or of any wallet,
    /// newest first.  Returns false if it has stopped at a snapshot or at its limit for reading the
    /// archive.  Requires: all calls pass tips of one engine.
    bool run(const chain::ValidBlock& tip, base::Time oldest,
             const std::optional<base::WalletId>& wallet, const Visitor& visit);

  private:
    struct Note {
        base::Time time;
        std::size_t receipts = 0;  // of transactions
        base::Height previous;     // of the next lower block with a transaction, or 0
        std::set<base::WalletId> refused = {};
    };
    std::optional<Note> find_note(const chain::ValidBlock& tip, base::Height height,
                                  LimitedBlocks& blocks);

    std::map<base::Height, Note> notes_;  // of final blocks
};

}  // namespace api
