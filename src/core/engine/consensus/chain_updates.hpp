// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "engine/consensus/detached_blocks.hpp"
#include "engine/consensus/early_votes.hpp"
#include "engine/consensus/mining.hpp"
#include "engine/consensus/voting.hpp"
#include "engine/peers/connections.hpp"
#include "engine/transactions/transactions.hpp"

namespace engine {

/// Adds blocks and votes to the chain.  No other handler can change the chain.  If the tip changes,
/// Transactions, Voting, Mining and the peers are told before the function returns.
class ChainUpdates : public Handler {
  public:
    /// `chain` is the chain of the context.
    ChainUpdates(const Context& context, chain::Chain& chain, Connections& connections,
                 Transactions& transactions, Voting& voting, Mining& mining)
        : Handler{context},
          writable_chain_{chain},
          connections_{connections},
          transactions_{transactions},
          voting_{voting},
          mining_{mining} {}

    /// Notes whether the blocks of this step are too old to be logged or announced.
    void begin_step(const Event& event);
    void on(const DraftAllowed& event);
    void on(BlockMined event);
    void on(const VoteSigned& event);
    void on(BlockRestored event);
    void on(const BlockSaved& event);

    /// Where a block comes from, which decides what happens besides its validation.
    struct Source {
        std::optional<wire::PeerId> peer = std::nullopt;
        bool from_disk = false;  // it is not written again
        bool announce = true;    // false while more blocks follow
        chain::HashedEntries hashed = {};
    };
    /// Adds a block, and those from the disk that waited for it.
    base::RuleResult<void> add_block(chain::Block block, const Source& source);
    /// Returns true if the vote is new.
    base::RuleResult<bool> add_vote(const std::string& token);
    void describe(View& view) const;

  private:
    base::RuleResult<void> add_single_block(chain::Block block, bool from_disk,
                                            const chain::HashedEntries& hashed = {});
    base::RuleResult<bool> keep_early_vote(ledger::Vote vote);
    void tip_changed(const chain::ValidBlockPtr& old_tip, const Source& source);
    void announce_tip(const chain::ValidBlock& old_tip, std::optional<wire::PeerId> source);

    chain::Chain& writable_chain_;
    Connections& connections_;
    Transactions& transactions_;
    Voting& voting_;
    Mining& mining_;
    DetachedBlocks detached_;
    EarlyVotes early_votes_;
    bool is_restoring_ = false;     // this event brings something from the disk at start
    bool is_reading_file_ = false;  // the same, or a block of a file that a peer offered
};

/// Returns the line for the log if a block or a file on the disk breaks a rule.
std::string describe_invalid_on_disk(const std::string& what, base::Fault fault);

}  // namespace engine
