// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "chain/chain.hpp"
#include "wire/messages.hpp"

namespace engine {

/// Reads the headers of a peer to find the first block in which its chain differs from ours.  Sync
/// does not download a chain that is worse, or that lacks our last final block.  But two answers
/// depend on such a chain:
/// - If both nodes call different blocks final, both must tell their operators.
/// - If the chain leads to the pinned block, the node must leave its own where the two part.  The
///   pin proves this, because each header contains the id of the one before it.
///
/// The search needs constant memory, and ends at the height of our tip or of the pin.
class ForkSearch {
  public:
    /// `claimed_final` is from the last `hello` before the first question.
    explicit ForkSearch(base::Height claimed_final) : claimed_final_{claimed_final} {}

    /// Returns the block after which to ask for more headers, or nullopt if the search has ended.
    std::optional<base::BlockId> read(const wire::Headers& message, const chain::Chain& chain,
                                      ledger::ValidationCache& cache);

    /// Returns the first different block if it is final for the peer, and ours is final too.  Only
    /// a member is believed.  A stranger must show that a miner has continued its branch.
    [[nodiscard]] std::optional<ledger::Checkpoint> conflict(const chain::Chain& chain,
                                                             bool is_member) const;
    /// Returns the first different block if it is an ancestor of the pinned one.
    [[nodiscard]] std::optional<ledger::Checkpoint> way_to_pin() const {
        return has_pin_ ? fork_ : std::nullopt;
    }

  private:
    /// Returns false if no further header matters.
    bool read_header(const chain::BlockToken& token, const chain::Chain& chain,
                     ledger::ValidationCache& cache);

    base::Height claimed_final_;
    std::optional<ledger::Checkpoint> last_;
    std::optional<ledger::Checkpoint> fork_;
    bool is_mined_ = false;
    bool has_pin_ = false;
};

}  // namespace engine
