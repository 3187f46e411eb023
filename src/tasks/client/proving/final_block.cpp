// SPDX-License-Identifier: Apache-2.0
#include "client/proving/final_block.hpp"

#include <fmt/core.h>

#include "base/hash.hpp"
#include "base/id.hpp"
#include "base/json.hpp"
#include "chain/block.hpp"
#include "chain/proof.hpp"
#include "chain/unsigned_proof.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/proofs.hpp"
#include "client/proving/trusted_blocks.hpp"
#include "jose/jws.hpp"
#include "ledger/vote.hpp"

namespace client {

ledger::Checkpoint find_trusted_start(const CheckTrust& trust, const std::string& home) {
    if (!trust.pin.empty()) return parse_pin(trust.pin);
    if (!trust.network.empty()) return {{0}, parse_network_id(unwrap_hex_id(trust.network))};
    if (const auto network = find_home_network(home)) return {{0}, *network};
    throw UsageError{"It is not known which network you trust, and the database cannot say that. "
                     "Pass its id with --network, or a block that it has published with --pin."};
}

chain::BlockToken prove_final_block(const Node& node, const ledger::Checkpoint& start,
                                    const CheckTrust& trust, base::Height height) {
    auto json =
        node.get(fmt::format("/v1/succession?from={}&at={}", start.height.value, height.value));
    members_of(json);
    // With a pin alone, the id can come from the node, because the witnesses have signed it.
    const auto network = !trust.network.empty()    ? parse_network_id(unwrap_hex_id(trust.network))
                         : start.height.value == 0 ? start.id
                                                   : request_network_id(node);
    json.set("network", network.hex());
    // The form of a proof requires a record, but only the block matters here.
    json.set("records",
             *base::parse_json(R"([{"collection":"a","key":"a","path":[],"shared":0}])"));
    auto proof = chain::read_unsigned_proof(json);
    if (!proof) throw RefusedError{proof.error()};
    proof->facts = std::vector<chain::RecordProof>{};
    if (base::sha256(proof->start) != start.id.hash)
        throw RefusedError{fmt::format("Block {} of the node is not the one that you trust. The "
                                       "node belongs to another network or chain.",
                                       start.height.value)};
    jose::Verifier verifier;
    auto checked = chain::check_unsigned_proof(std::move(*proof), verifier);
    if (!checked) throw RefusedError{checked.error()};
    if (checked->block.header.height != height)
        throw RefusedError{"The node answered with a different proof from the one requested."};
    return std::move(checked->block);
}

}  // namespace client
