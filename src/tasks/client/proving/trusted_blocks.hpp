// SPDX-License-Identifier: Apache-2.0
// Decides whether a valid proof or file of blocks belongs to the network that the user trusts.
#pragma once
#include <optional>
#include <string>

#include "chain/proof_token.hpp"
#include "chain/verify.hpp"

namespace client {

/// The blocks whose ids the user trusts.
struct TrustedBlocks {
    std::optional<base::NetworkId> network;  // block 0
    std::optional<ledger::Checkpoint> pin;
};

/// Returns the network of a data directory, if it has one.
std::optional<base::NetworkId> find_home_network(const std::string& home);

/// These two functions throw UsageError.
TrustedBlocks read_trust_file(const std::string& file);
TrustedBlocks read_link(const std::string& link);

/// Says why a valid proof proves nothing to this user.  Returns an empty text if it does.
std::string explain_distrust(const chain::CheckedProof& proof, const TrustedBlocks& trusted);

/// Returns false if the signer of the proof can have written any network id into it: a proof that
/// begins with a pinned block and has no votes.
bool is_network_proven(const chain::CheckedProof& proof, const TrustedBlocks& trusted);

/// Says why valid blocks may be of a different network from that of the user.  Returns an empty
/// text if they are of this network.
std::string explain_foreign_blocks(const chain::ValidBlock& tip, const TrustedBlocks& trusted);

}  // namespace client
