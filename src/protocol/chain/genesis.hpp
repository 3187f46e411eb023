// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "chain/chain.hpp"

namespace chain {

/// Everything that block 0 defines about a network.
struct GenesisOptions {
    std::string name;  // of the network
    std::string founder_name;
    jose::PublicKey founder;
    ledger::Params params;
    std::int64_t difficulty = 256;  // of blocks 0 to 2; later ones follow the parameters
    base::Time time;
    /// Keys of the other first witnesses, whose wallets block 2 must register.
    std::vector<base::KeyId> witnesses = {};
    std::int64_t version = 1;  // of the protocol
    bool is_closed = false;    // only members get its blocks; needs version 2
};

/// Returns the header of block 0, without the nonce.
Header genesis_header(const GenesisOptions& options);

/// Validates block 0 of any network.  Refuses with `bad_genesis`, `no_work`, `block_signature` or a
/// rule of chapter 2.
base::RuleResult<ValidBlockPtr> validate_genesis(const Block& block,
                                                 ledger::ValidationCache& cache);

/// The name of the network, from its block 0.
std::string network_name(const ValidBlock& genesis);
/// Returns true if only members may read the network.  That changes no consensus rule.
bool is_closed(const ValidBlock& genesis);

}  // namespace chain
