// SPDX-License-Identifier: Apache-2.0
// A voucher is an outsider's statement that a block existed at some time: a time stamp, or a
// checkpoint that one witness has cosigned.  SPEC, section 3, "Vouchers" has the formats.
#pragma once
#include "base/json.hpp"
#include "chain/valid_block.hpp"
#include "vouchers/witness_policy.hpp"

namespace vouchers {

inline constexpr std::size_t kProofVouchersMax = 16;

/// A valid voucher for a block of the chain, as nodes keep it.  Nobody need trust its signer.
struct Voucher {
    ledger::Checkpoint block;
    /// The same for vouchers with the same certificates or keys, which any verifier treats alike.
    std::string source;
    std::string by;  // the name that the signer claims
    base::Time time;
    base::Json content;  // {"stamp"} or {"checkpoint","log","witness"}
    /// The same for the sources of one authority, which signs with many units.  It may be empty.
    std::string outsider = {};
};

base::Json stamp_content(std::string_view token);
/// Leaves out all signatures but those of the two keys.
base::Json checkpoint_content(Note note, const NoteKey& log, const NoteKey& witness);
/// Checks that the content is about this block.  Requires: the chain has the block.
Checked<Voucher> check_voucher(const base::Json& content, const chain::ValidBlock& tip,
                               base::Height height);

/// Returns the item of `vouchers` in a proof about the block `at`.  Requires: the chain has the
/// block of the voucher, and `at` is not above it.
base::Json voucher_in_proof(const Voucher& voucher, const chain::ValidBlock& tip, base::Height at);

/// Whom the verifier of a proof trusts.  Both members may be empty.
struct Outsiders {
    std::string authorities;  // certificates in PEM
    std::optional<WitnessPolicy> policy;
};

/// What the vouchers in a proof say about its block.  The lists are sorted by time.
struct Vouched {
    struct Statement {
        base::Time time;
        std::string by;
        bool is_trusted = true;
    };
    std::vector<Statement> stamps;
    std::vector<Statement> witnesses;       // of the policy, each with its earliest cosignature
    std::size_t other_checkpoints = 0;      // that count for nothing under the policy
    std::optional<base::Time> quorum_time;  // see WitnessPolicy::quorum_time
};

/// Refuses the list if any voucher is damaged, or is not about the block.
Checked<Vouched> check_vouchers(const base::Json& list, const ledger::Checkpoint& block,
                                const Outsiders& trusted);

}  // namespace vouchers
