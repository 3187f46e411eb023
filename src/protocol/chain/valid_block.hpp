// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "chain/archive.hpp"
#include "chain/finality.hpp"
#include "chain/follow_up.hpp"
#include "chain/recent_entries.hpp"

namespace chain {

struct ValidBlock;
using ValidBlockPtr = std::shared_ptr<const ValidBlock>;

/// A block that passed validation, and the state after it.  It is immutable, so other threads can
/// read it.  The last block represents a whole chain: it keeps its ancestors alive, down to the
/// newest one that is saved, and reads the older ones from the archive.
///
/// When a block is saved, Chain replaces it and its descendants by copies.  So two objects can be
/// the same block.  Compare their ids, not their addresses.
struct ValidBlock : ExecutedBlock {
    ValidBlockPtr parent;                    // null for the oldest block in memory
    const ValidBlock* skip = nullptr;        // an ancestor further back, for `ancestor`
    std::shared_ptr<const Archive> archive;  // null if the whole chain is in memory
    ledger::State state;
    RecentEntries entries;
    ledger::DigestIndex digests;  // of the whole chain

    ValidBlock(const ExecutedBlock& executed, ValidBlockPtr parent_block, ledger::State after);
    ValidBlock(ValidBlock&&) = delete;
    /// Frees the ancestors in a loop.  Nested destructors of a long chain would overflow the stack.
    ~ValidBlock();

    /// Returns the block at this height of the chain that ends here, if it is in memory, and null
    /// otherwise.  The blocks from Chain::final on always are.  Takes logarithmic time.
    [[nodiscard]] const ValidBlock* ancestor(base::Height height) const;

    // These functions also read the archive, and throw as it does.  Requires: the height is not
    // negative, and not above this block.
    [[nodiscard]] base::BlockId id_at(base::Height height) const;
    [[nodiscard]] BlockSummary summary_at(base::Height height) const;
    [[nodiscard]] std::string text_at(base::Height height) const;
    [[nodiscard]] ExecutedBlock block_at(base::Height height) const;
    /// Returns nullopt if the node no longer has this state.
    [[nodiscard]] std::optional<ledger::State> state_at(base::Height height) const;
    /// See Archive::first_height.
    [[nodiscard]] base::Height first_height() const;

    /// Returns true if `block` is this block or one of its ancestors.
    [[nodiscard]] bool contains(const BlockSummary& block) const;
    /// Finds only recent entries: see RecentEntries.
    [[nodiscard]] const EntryPosition* find_entry(const base::EntryId& entry) const {
        return entries.find(entry);
    }
};

/// Returns the same block without a parent, which reads its state and its ancestors from the disk.
ValidBlockPtr copy_block(const ValidBlock& block, const SavedBlock& saved);
/// Returns the same block on another copy of its parent.
ValidBlockPtr copy_block(const ValidBlock& block, const ValidBlockPtr& parent);

/// The newest block that both chains contain.  It may be in the memory of only one of them.
/// Requires: both chains begin with the same block 0, and their saved blocks do not conflict.
const ValidBlock& common_ancestor(const ValidBlock& a, const ValidBlock& b);

/// Returns the audit path of the block at `height` in the `history_root` of the block at
/// `later`, beginning at the leaf.  Reads only a few blocks, so that a long chain does not make
/// proofs expensive. Requires: `height` is below `later`, which is not above `tip`.
std::vector<base::Hash> history_path(const ValidBlock& tip, base::Height later,
                                     base::Height height);

/// The values of a block that the header of the next block depends on.  With them, a chain of
/// headers can be validated before the entries of its blocks have arrived.
struct HeaderParent {
    base::BlockId id;
    base::Height height;
    base::Time iat;
    std::int64_t difficulty = 0;
    std::int64_t gap = 0;  // see BlockSummary
    base::uint128 work = 0;
    base::KeyId miner = {};
};
HeaderParent header_parent(const BlockSummary& block);
/// The same for a block of which only the token is known.  `before` is its parent.
HeaderParent header_parent(const HeaderParent& before, const BlockToken& token);

/// The difficulty that a block on this parent must state.
std::int64_t next_difficulty(const HeaderParent& parent, const ledger::Params& params);

/// Checks rules 3.05 to 3.08, 3.12, 3.13 and 3.22, which do not need the parent's state, and
/// rule 3.01 for the number of entries.  Of rule 3.23, it checks the miner and the lease.
///
/// Pass `rules_known` = false if the rules may have changed since `rules`.  Then the difficulty is
/// not checked, but the work must still meet the difficulty that the header states.  The number of
/// entries is compared with the limit of the protocol, and follow-up blocks are allowed.
base::RuleResult<void> validate_header(const HeaderParent& parent, const BlockToken& block,
                                       const ledger::Rules& rules, base::Time now,
                                       bool rules_known = true);
/// Also checks what needs the state of the parent: the miner's signature, and all of rule 3.23.
base::RuleResult<void> validate_signed_header(const ValidBlock& parent, const BlockToken& block,
                                              base::Time now, ledger::ValidationCache& cache);

/// After this time without a block, a miner does not have to wait for others (`miner_spacing`).
inline constexpr std::int64_t kSpacingSeconds = 600;
/// After this time without a block, witnesses may mine too.  So a network that has lost all miners
/// can appoint new ones.
inline constexpr std::int64_t kMinersLostSeconds = 24 * 60 * 60;

/// Returns the wallet of this key if the key may sign the next block on `parent`, with this `iat`.
/// Refuses with `not_a_miner` or `miner_spacing`.  Miners and the validation of blocks use this
/// function.
base::RuleResult<std::shared_ptr<const ledger::Wallet>> may_mine_next(
    const ValidBlock& parent, const base::KeyId& key, base::Time iat,
    ledger::ValidationCache& cache);

/// Returns true if a block that broke this rule can pass later.  A block is validated against the
/// state of its parent, which never changes.  So only a missing parent, the time, a newer program
/// or the operator can change the result.
bool may_pass_later(base::Fault fault);

/// Returns true if the block's id proves this fault, so that no other copy of the block can be
/// valid.
///
/// The id commits to the header, and through `entries.root` to the entries.  But anyone can put a
/// valid header in front of other entries.  So a fault proves nothing if it was found before the
/// entries were compared with the root.
bool is_proven_by_id(base::Fault fault);

struct ExecutionResult;
class PreparedEntries;

/// What the caller has found by hashing the entries of a block.
struct HashedEntries {
    std::span<const base::EntryId> ids = {};  // of all entries, or of none
    bool match_root = false;                  // they give the entries root of the header
};

/// Work on a block that was done before its validation.  The pointers may be null.
struct EarlierWork {
    /// Requires: the parent, the time and the entries root of the draft are those in the header.
    const ExecutionResult* draft = nullptr;
    /// Requires: it was made from the entries of the block.
    PreparedEntries* entries = nullptr;
    HashedEntries hashed = {};
};

/// Validates a block and executes it.  Returns the block with the state after it, or the first rule
/// that it breaks.  This function contains all consensus rules for blocks above block 0.
base::RuleResult<ValidBlockPtr> validate_block(const ValidBlockPtr& parent, Block block,
                                               base::Time now, ledger::ValidationCache& cache,
                                               const EarlierWork& earlier = {});

/// The result of executing entries on a parent block.
struct ExecutionResult {
    ledger::State state;
    std::vector<ledger::Receipt> receipts;
    base::Hash receipts_root{};
    std::vector<std::size_t> applied;  // indexes of the entries that have a receipt
    std::int64_t gas = 0;
};
enum class OnFault {
    stop,  // return the fault: for validation
    skip,  // leave the entry out: for miners, who choose the entries
};
/// Applies entries in order to the state of `parent`.  Requires: `prepared` is null, or was made
/// from these entries.
base::RuleResult<ExecutionResult> execute(const ValidBlockPtr& parent, base::Time time,
                                          const std::vector<std::string>& entries, OnFault on_fault,
                                          ledger::ValidationCache& cache,
                                          PreparedEntries* prepared = nullptr);

}  // namespace chain
