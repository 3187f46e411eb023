// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "ledger/apply.hpp"

namespace ledger {

// Changes that need more than one admin.
//
// One malicious admin, or someone with a stolen key of an admin, must not be able to stop the
// network, or to act in the name of others.  So the actions that could do this need the approval of
// more than half of the admins.  Power can be taken quickly, but is given slowly.
//
// An admin proposes a list of actions with `propose_change`, and others approve it.  The record
// changes/ID contains the proposal; its id is that of the transaction.  The record
// open_changes/WALLET lists the open changes of an admin.

inline constexpr std::size_t kOpenChangesMax = 8;                   // of an admin
inline constexpr std::int64_t kChangeSeconds = 120 * 24 * 60 * 60;  // until a change ends
inline constexpr std::int64_t kAbsenceSeconds = 90 * 24 * 60 * 60;  // see approve_change

/// A record changes/ID.
struct Change {
    base::Json::Array actions;
    std::vector<base::WalletId> approvals;  // sorted
    base::Height height;                    // of the block that contains the proposal
    base::Time iat;                         // of that block
    base::WalletId proposer;

    // From protocol version 2 on.  Both lists are sorted.
    std::vector<base::WalletId> admins = {};  // at the proposal
    /// The keys that have signed approvals, unless they are the first key of their wallet.
    std::vector<base::KeyId> keys = {};
};

/// Returns the wallets whose approvals count under this protocol version, sorted: those that are
/// admins.  From version 2 on, an approval ends when its key is replaced, because a thief may have
/// signed it.
std::vector<base::WalletId> valid_approvals(const Change& change, const contract::RecordView& state,
                                            std::int64_t version);

/// Returns true if no admin but the proposer has sent a transaction since the change.  From version
/// 2 on, this includes the admins who have left since, and no admin may be new.
bool are_others_absent(const Change& change, const contract::RecordView& state,
                       std::int64_t version);

/// The number of approvals that a change needs.
constexpr std::size_t approvals_needed(std::size_t admins) { return admins / 2 + 1; }

/// Returns nullopt if there is no change with this id, or if it has ended at this time.
std::optional<Change> find_open_change(const contract::RecordView& state, const std::string& id,
                                       base::Time time);
/// Returns the changes of the current admins that have not ended at this time.
std::vector<Change> find_open_changes(const contract::RecordView& state, base::Time time);

/// Returns true if one admin alone may not use the action, because the network has several.  The
/// transactions in blocks 1 and 2 need no approval.
bool needs_approval(const base::Json& action, const TxContext& context,
                    const contract::RecordView& state);

/// The action `propose_change` {`actions`}.  The actions must be valid now.  The proposal counts as
/// an approval, so the only admin of a network applies them at once.  See ProtocolAction::Apply.
base::RuleResult<void> propose_change(const base::Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache);
/// The action `approve_change` {`change`}.  When more than half of the current admins have
/// approved, it applies the actions.  If one of them is no longer valid, the approval is refused.
///
/// An admin who has left must not block the others.  So after kAbsenceSeconds the proposer
/// can approve a change again, and apply it alone, if `are_others_absent`.
base::RuleResult<void> approve_change(const base::Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache);
/// The action `withdraw_change` {`change`}, for the admin who proposed it.
base::RuleResult<void> withdraw_change(const base::Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache);

}  // namespace ledger
