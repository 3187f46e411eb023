// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/vote.hpp"

namespace ledger {

inline const RecordKey kFinalityKey{"finality", "now"};

/// The record `finality/now`: what the votes in a chain have decided.  Heights suffice, because
/// within a chain a height identifies a block.
///
/// The lists contain keys, not wallets, so that someone who has only this record and votes can
/// check them.  All lists are sorted.
struct Finality {
    base::Height final;                    // of the last final checkpoint
    base::Height justified;                // of the highest justified checkpoint
    base::Height witnesses_changed;        // of the block that last changed `witnesses`
    std::int64_t checkpoint_interval = 0;  // a copy of the parameter, which never changes
    /// How often `voters` was replaced without a final block, after `finality_timeout_blocks`.
    std::int64_t restarts = 0;
    std::vector<base::KeyId> voters;     // the keys whose votes count
    std::vector<base::KeyId> witnesses;  // will be `voters` when this block is final
    /// Keys of wallets with the role `witness` that have voted, but are not in `witnesses` yet.
    std::vector<base::KeyId> candidates;
    bool operator==(const Finality&) const = default;
};
Finality read_finality(const contract::RecordView& view);
void write_finality(Overlay& changes, const Finality& finality);
/// Writes the record for block 0, which is final.
void write_first_finality(Overlay& changes, const std::vector<base::KeyId>& witnesses,
                          std::int64_t checkpoint_interval);
/// SHA-256 of the record.  Votes for a checkpoint name it.
base::Hash finality_hash(const contract::RecordView& view);

/// The keys whose votes for the checkpoint at this height are in the chain, sorted.
std::vector<base::KeyId> read_votes(const contract::RecordView& view, base::Height checkpoint);
void write_votes(Overlay& changes, base::Height checkpoint, const std::vector<base::KeyId>& keys);
/// Removes the votes for all checkpoints from `first` to `last`.
void erase_votes(Overlay& changes, base::Height first, base::Height last, std::int64_t interval);

/// Returns true if `votes` are at least two thirds of `voters`.  Returns false if there are no
/// voters.
bool two_thirds(std::size_t votes, std::size_t voters);

/// The owner of a key that can sign votes.
struct VotingKey {
    jose::PublicKey key;
    base::WalletId wallet;
    bool has_role = false;  // it is the current key of a wallet with the role `witness`
};
/// Returns nullopt if the key was never registered, or if its wallet is revoked.  A key that its
/// wallet has replaced can still vote, as long as it is in the list of voters.
std::optional<VotingKey> find_voting_key(const contract::RecordView& state, const base::KeyId& id,
                                         ValidationCache& cache);
/// Returns the keys that may sign a vote for the checkpoint with this state, sorted: the voters,
/// and the current keys of the wallets with the role `witness`, without those of revoked wallets.
std::vector<base::KeyId> keys_that_may_vote(const contract::RecordView& state);
/// Returns a key that was ever registered, even if it was replaced or its wallet is revoked.
std::optional<jose::PublicKey> find_registered_key(const contract::RecordView& state,
                                                   const base::KeyId& id, ValidationCache& cache);
/// Refuses with `bad_signature` if the signature is not valid.  Each vote is verified only once.
/// Requires: the vote's `kid` names the key.
base::RuleResult<void> verify_vote(const Vote& vote, const jose::PublicKey& key,
                                   ValidationCache& cache);

/// Updates the list of witnesses at the end of a block.  The list follows the role `witness`, but
/// slowly: one key enters or leaves, and the next one only after this change is final.
///
/// When a witness replaces its key, the old key leaves and the new one enters, in two changes.  In
/// one change, the witness could make one branch final with the old key, and another with the new
/// one.
void update_witnesses(Overlay& changes, base::Height height, const Params& params);

/// The action `evidence`.  If two votes prove equivocation, their signer loses the role `witness`.
/// See ProtocolAction::Apply.
base::RuleResult<void> apply_evidence(const base::Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache);

}  // namespace ledger
