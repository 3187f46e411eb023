// SPDX-License-Identifier: Apache-2.0
// Gets the proofs of a new statement from a node.  Its functions throw as those of client::Node do.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "client/node.hpp"
#include "client/proofs.hpp"
#include "jose/jws.hpp"

namespace statement_files {

/// The signer of a proof vouches for nothing, and a node has no key of its caller.  So all proofs
/// are signed by a new key, which is then forgotten.  All have the vouchers that the node has.
class Prover {
  public:
    /// A `signer` that is not null takes the place of the new key.
    Prover(client::Node node, std::optional<ledger::Checkpoint> pin, jose::Signer* signer);

    /// Proves the heads in a final block.  Waits a while for changes that are not final yet.
    client::SignedProof prove_heads(const std::vector<std::string>& trails,
                                    std::optional<base::Time> at);
    /// Returns nothing unless the receipt has the head of this trail, and an outsider has seen it.
    std::optional<std::string> prove_old_head(const std::string& trail,
                                              const std::string& transaction);

  private:
    client::Node node_;
    std::optional<ledger::Checkpoint> pin_;
    std::unique_ptr<jose::Signer> new_key_;
    jose::Signer* signer_;
};

}  // namespace statement_files
