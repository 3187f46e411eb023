// SPDX-License-Identifier: Apache-2.0
#include "client/proving/proof_renewal.hpp"

#include <fmt/core.h>

#include "base/json.hpp"
#include "base/result.hpp"
#include "chain/proof.hpp"
#include "chain/proof_token.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/certificate_hint.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "client/proofs.hpp"
#include "client/user_files.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "ledger/vote.hpp"
#include "store/format_0.hpp"
#include "text/saved_text.hpp"

namespace client {

SignedProof read_proof(const std::string& file, std::string_view bytes) {
    const auto text = text::unwrap_token(bytes);
    if (const auto why = store::explain_format_0_file(file, text); !why.empty())
        throw RefusedError{why};
    if (const auto why = explain_certificate_file(file, bytes); !why.empty())
        throw RefusedError{why};
    const auto refuse = [&file](const base::Refusal& why) {
        return RefusedError{file + " is not a valid proof. " + RefusedError{why}.what()};
    };
    auto parts = contract::parse_sd_jwt(text);
    if (!parts) throw refuse(parts.error());
    jose::Verifier verifier;
    auto proof = chain::check_proof(parts->token, verifier);
    if (!proof) throw refuse(proof.error());
    return {std::move(parts->token), std::move(*proof), std::move(parts->disclosures)};
}

ProofSubject subject_of(const chain::CheckedProof& proof) {
    ProofSubject subject{{}, std::to_string(proof.block.header.height.value), {}};
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts)) {
        subject.transaction = text_of(parse_user_json(receipt->line, "receipt"), "id");
        return subject;
    }
    for (const auto& record : std::get<std::vector<chain::RecordProof>>(proof.proof.facts))
        subject.records.push_back(record.key);
    return subject;
}

base::Json request_renewal(const Node& node, const chain::CheckedProof& old,
                           const std::optional<ledger::Checkpoint>& pin) {
    auto payload = node.get(fmt::format("/v1/succession?from={}&at={}", pin ? pin->height.value : 0,
                                        old.block.header.height.value));
    if (block_of_payload(payload).id != old.block.id)
        throw RefusedError{fmt::format(
            "The proof is about a different block {} from the node's. It belongs to another "
            "network, or to a chain that other blocks have replaced.",
            old.block.header.height.value)};
    const auto facts = chain::to_json(old.proof);
    for (const char* member : {"network", "receipt", "records"})
        if (const auto* value = facts.find(member)) payload.set(member, *value);
    return payload;
}

}  // namespace client
