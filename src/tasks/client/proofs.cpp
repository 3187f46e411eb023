// SPDX-License-Identifier: Apache-2.0
#include "client/proofs.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "api/request.hpp"
#include "base/percent.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "wire/magnet.hpp"

namespace client {

using base::Json;

namespace {

/// Returns true if the facts are those that the user wants to prove.
bool is_about(const chain::Proof& proof, const ProofSubject& subject) {
    if (const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.facts)) {
        const auto line = base::parse_json(receipt->line);
        const Json* id = line ? line->find("id") : nullptr;
        return id != nullptr && *id == Json{subject.transaction};
    }
    const auto& records = std::get<std::vector<chain::RecordProof>>(proof.facts);
    return records.size() == subject.records.size() &&
           std::ranges::all_of(subject.records, [&](const auto& key) {
               return std::ranges::find(records, key, &chain::RecordProof::key) != records.end();
           });
}

}  // namespace

ledger::Checkpoint parse_pin(const std::string& text) {
    const auto pin = wire::parse_final(unwrap_hex_id(text));
    if (!pin)
        throw UsageError{text +
                         " does not identify a block. Use HEIGHT.ID, as the network has published "
                         "it. `jotchain network pin` prints it."};
    return {pin->height, pin->id};
}

std::string pin_text(const ledger::Checkpoint& pin) {
    return wire::write_final({pin.height, pin.id});
}

chain::NetworkTrust get_trust(const Node& node) {
    chain::NetworkTrust trust{request_network_id(node), std::nullopt};
    const auto chain = node.get("/v1/chain");
    const Json& final = member_of(chain, "final");
    if (number_of(final, "height") > 0)
        trust.pin =
            parse_pin(fmt::format("{}.{}", number_of(final, "height"), text_of(final, "id")));
    return trust;
}

std::string record_name(const ledger::RecordKey& key) { return key.collection + '/' + key.key; }

std::string record_path(const std::string& endpoint, const ledger::RecordKey& key) {
    return endpoint + '/' + base::percent_encode(key.collection) + '/' +
           base::percent_encode(key.key);
}

Json request_proof(const Node& node, const ProofSubject& subject,
                   const std::optional<ledger::Checkpoint>& pin) {
    const auto start = fmt::format("start={}", pin ? pin->height.value : 0);
    std::string path = "/v1/proofs";
    if (subject.transaction.empty()) {
        path += '?' + start + "&at=" + base::percent_encode(subject.at);
        for (const auto& key : subject.records)
            path += "&record=" + base::percent_encode(record_name(key));
    } else {
        path += '/' + base::percent_encode(subject.transaction) + '?' + start;
    }
    if (path.size() > api::kHttpHeaderBytesMax - 1'024)
        throw UsageError{
            "The names of the records are too long for one request. Create two proofs."};
    auto payload = node.get(path);
    members_of(payload);  // chain::proof_payload requires an object
    return payload;
}

SignedProof sign_proof(jose::Signer& signer, const Json& payload, const ProofSubject& subject,
                       const std::optional<ledger::Checkpoint>& pin, base::Time now) {
    auto token = jose::sign_token(signer, jose::Typ::proof,
                                  chain::proof_payload(payload, signer.key(), now));
    jose::Verifier verifier;
    auto proof = chain::check_proof(token, verifier);
    if (!proof) throw RefusedError{proof.error()};
    if (pin && proof->start != *pin)
        throw RefusedError{fmt::format(
            "Block {} of this node has a different id from the pin. Check the pin. If it is right, "
            "the node belongs to another network, or follows a different chain from the one "
            "that was published.",
            pin->height.value)};
    if ((!pin && proof->start.height.value != 0) || !is_about(proof->proof, subject))
        throw RefusedError{"The node answered with a different proof from the one requested."};
    return {std::move(token), std::move(*proof)};
}

}  // namespace client
