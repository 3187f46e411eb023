// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "jose/key.hpp"

namespace chain {

/// The votes that made a checkpoint final, in a form that proves who the next witnesses are.
struct SuccessionStep {
    ledger::Checkpoint source;  // is final
    ledger::Checkpoint target;  // the next checkpoint
    std::string finality;       // the record `finality/now` in the state of the target
    std::map<base::KeyId, std::string> signatures;
    bool operator==(const SuccessionStep&) const = default;
};

/// Public keys by thumbprint.  So nobody can add a wrong one.
using Keys = std::map<base::KeyId, jose::PublicKey>;

/// Follows the witnesses of a network from a block that the verifier knows to later ones, without
/// the blocks in between.  succession.cpp explains the rules.
class Succession {
  public:
    /// `finality` is the record `finality/now` after the block `start`.  Refuses with `bad_proof`
    /// if it is malformed.  Requires: the record was proven.
    static base::RuleResult<Succession> begin(const base::NetworkId& network, base::Height start,
                                              std::string_view finality);
    /// Refuses with `bad_proof` or `bad_signature` unless the known witnesses made the source of
    /// the step final.  `keys` must contain the keys of all signatures.
    base::RuleResult<void> follow(const SuccessionStep& step, const Keys& keys,
                                  jose::Verifier& verifier);

  private:
    Succession(const base::NetworkId& network, base::Height start, ledger::Finality known)
        : network_{network}, lowest_source_{start}, known_{std::move(known)} {}

    base::NetworkId network_;
    base::Height lowest_source_;  // that the next step may have
    ledger::Finality known_;      // `witnesses` are the keys whose votes count next
};

/// The steps from a final block to another one.
struct ProvenSuccession {
    std::vector<SuccessionStep> steps;
    Keys keys;           // of all signatures
    base::Height final;  // of the source of the last step
};
/// Returns the steps from `start` to the first final checkpoint from `height` on for which there is
/// a proof.  Returns nullopt if no block from `height` on is final, or if the list of witnesses was
/// replaced without votes in the meantime (`finality_timeout_blocks`).  Requires: `start` is a
/// final block in the chain of `tip`, and `height` is above it.
std::optional<ProvenSuccession> prove_succession(const ValidBlock& tip, const BlockSummary& start,
                                                 base::Height height);

}  // namespace chain
