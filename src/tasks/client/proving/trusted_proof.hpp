// SPDX-License-Identifier: Apache-2.0
// Decides whether the user can believe a proof.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "chain/proof_token.hpp"
#include "client/node.hpp"
#include "client/proving/disclosed_values.hpp"
#include "client/proving/trusted_blocks.hpp"
#include "client/proving/voucher_verdict.hpp"

namespace client {

/// What the user knows from a source other than the file, as typed.  Empty if it was not given.
struct TrustOptions {
    std::string network;       // id
    std::string link;          // magnet link
    std::string pin;           // HEIGHT.ID
    std::string file;          // trust file
    std::optional<Node> node;  // which is asked too
    VoucherOptions vouchers;
};

/// Without any of the options, returns the network of the data directory, if there is one.
TrustedBlocks read_trusted_blocks(const TrustOptions& options, const std::string& home);

/// Returns the part of a proof before its disclosures.
std::string_view strip_disclosures(std::string_view text);

struct TrustedProof {
    chain::CheckedProof proof;
    DisclosedValues disclosed;
    VoucherVerdict vouchers;
    bool proves_network = false;  // see `is_network_proven`
};

/// Returns the reason if the proof is not valid, or does not begin with a block that the user
/// trusts. Throws UsageError for wrong options, and as `get` does if the node fails.
std::expected<TrustedProof, std::string> check_trusted_proof(const TrustOptions& options,
                                                             const std::string& home,
                                                             std::string_view text);

}  // namespace client
