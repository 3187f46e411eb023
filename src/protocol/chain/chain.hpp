// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "chain/valid_block.hpp"

namespace chain {

struct Draft;

/// Returns true if the chain that ends with `a` has more work than that of `b`.  If the work is
/// equal, the chain with the lower work hash has priority, then the one with the lower id.  The
/// order in which the blocks arrived does not matter.
bool has_more_work(const ValidBlock& a, const ValidBlock& b);

/// A vote that passed validation, whether it is in a block or not.
struct ValidVote {
    base::EntryId id;
    ledger::Vote vote;
};

/// All valid blocks and votes that a node has, and the tip that it prefers (see chain.cpp).  In a
/// reorganisation the class only chooses another tip.
class Chain {
  public:
    /// Requires: `genesis` is a block 0.  If there is a pinned block, only chains that contain it
    /// are accepted.
    explicit Chain(ValidBlockPtr genesis, std::optional<ledger::Checkpoint> pinned = std::nullopt);

    /// Pins a further block.  Requires: no block of its height was added yet.
    void pin(const ledger::Checkpoint& block) { pinned_.push_back(block); }
    /// Returns the first of the pinned blocks that the best chain has not reached, if there is one.
    [[nodiscard]] std::optional<ledger::Checkpoint> missing_pin() const;

    /// Continues after a final block that was read from the disk, or that belongs to a snapshot.
    /// Requires: nothing was added yet, and the block has an archive and no parent.
    void resume_at(const ValidBlockPtr& saved);
    /// Removes the ancestors of a final block from memory, and makes all later states read the
    /// files of `saved`.  It replaces this block and its descendants by copies.  Does nothing if a
    /// later block was given before.
    void use_saved(const SavedBlock& saved);

    /// Takes the execution out of a draft.  If the next block is made from one of the last two
    /// drafts, `add` checks all other rules but does not execute the entries again.  Requires: the
    /// draft is as `draft_block` has returned it.
    void keep_draft(Draft& draft);
    /// Validates and adds a block.  Returns it, even if it is already in memory.  Refuses with
    /// `unknown_parent`, with `below_final` if its chain does not contain the last final block or
    /// the pinned one, and with the rules of validate_block.
    base::RuleResult<ValidBlockPtr> add(Block block, base::Time now, ledger::ValidationCache& cache,
                                        const HashedEntries& hashed = {});
    /// Validates and adds a vote.  Returns false if it was added before.  Refuses with
    /// `vote_target` if the target is unknown or not above the last final block, and with the rules
    /// of validate_vote.
    base::RuleResult<bool> add_vote(ledger::Vote vote, ledger::ValidationCache& cache);

    /// Returns the height of a block that is in memory or in the archive.
    [[nodiscard]] std::optional<base::Height> find_height(const base::BlockId& id) const;
    /// Returns null if the block is not in memory.  Block 0 always is.
    [[nodiscard]] ValidBlockPtr find(const base::BlockId& id) const;
    /// Returns true if a block with this id was refused for a fault that the id proves.  Then no
    /// copy of the block can be valid.
    [[nodiscard]] bool was_refused(const base::BlockId& id) const { return refused_.contains(id); }
    [[nodiscard]] const ValidBlockPtr& tip() const { return tip_; }
    [[nodiscard]] const ValidBlockPtr& genesis() const { return genesis_; }
    /// The blocks in memory, by id.  Copies can be given to other threads.
    [[nodiscard]] const ledger::Trie<ValidBlockPtr>& blocks() const { return blocks_; }
    /// The last blocks of all branches that contain the last final block.
    [[nodiscard]] const std::map<base::BlockId, ValidBlockPtr>& leaves() const { return leaves_; }

    [[nodiscard]] const ValidBlockPtr& final() const { return final_; }
    /// The highest checkpoint with votes of two thirds of its voters.
    [[nodiscard]] const ValidBlockPtr& justified() const { return justified_; }
    /// Returns true if votes have justified a checkpoint on a branch that does not contain the last
    /// final block.  Then at least a third of the witnesses cheated, or the operator has pinned a
    /// block.
    [[nodiscard]] bool has_conflict() const { return has_conflict_; }

    /// All votes whose targets are above the last final block, by id.
    [[nodiscard]] const std::map<base::EntryId, ValidVote>& votes() const { return votes_; }
    /// Returns the tokens of the votes that a block on `parent` can contain, the highest target
    /// first.
    [[nodiscard]] std::vector<std::string> votes_for_next_block(const ValidBlock& parent) const;
    /// Returns how many voters of this checkpoint have voted for it.
    [[nodiscard]] std::size_t count_votes(const ValidBlock& checkpoint) const;
    /// Two votes of each key that has equivocated, as tokens for the action `evidence`.
    [[nodiscard]] const std::map<base::KeyId, std::pair<std::string, std::string>>& equivocations()
        const {
        return equivocations_;
    }

  private:
    struct ExecutedDraft {
        Header header;
        std::shared_ptr<const ExecutionResult> execution;
    };

    [[nodiscard]] const ExecutionResult* find_draft(const Header& header) const;
    void add_votes_of(const ValidBlock& block, ledger::ValidationCache& cache);
    void update_justified(const ValidBlockPtr& target);
    void update_tip();
    void update_final();
    [[nodiscard]] bool is_preferred(const ValidBlock& a, const ValidBlock& b) const;

    ValidBlockPtr genesis_;
    std::vector<ledger::Checkpoint> pinned_;
    ValidBlockPtr tip_;
    ValidBlockPtr final_;
    ValidBlockPtr justified_;
    bool has_conflict_ = false;
    ledger::Trie<ValidBlockPtr> blocks_;
    std::set<base::BlockId> refused_;
    std::vector<ExecutedDraft> drafts_;  // oldest first
    std::map<base::BlockId, ValidBlockPtr> leaves_;
    std::map<base::EntryId, ValidVote> votes_;
    std::map<base::BlockId, std::set<base::KeyId>> votes_by_target_;
    std::multimap<base::KeyId, base::EntryId> votes_by_key_;
    std::map<base::KeyId, std::pair<std::string, std::string>> equivocations_;
};

}  // namespace chain
