// SPDX-License-Identifier: Apache-2.0
#include "notary/batches.hpp"

#include "client/errors.hpp"
#include "client/proofs.hpp"
#include "client/submitting/writing.hpp"

namespace notary {

using namespace client;
using base::Json;

namespace {

constexpr const char* kBatchAction = "record_batch";
constexpr int kBatchWaitSeconds = 600;

void require_notary_contract(const Node& node) {
    const auto function = node.find(std::string{"/v1/state/functions/"} + kBatchAction);
    const Json* contract = function ? function->find("contract") : nullptr;
    if (contract == nullptr || *contract != Json{kNotaryTemplate} || function->find("retired"))
        throw RefusedError{"This network lacks the contract for notarising. An admin adds it with: "
                           "jotchain contract register notary"};
}

/// Proves the record, the name of its wallet, and that of the wallet's organisation.
SignedProof prove_batch(const Node& node, jose::Signer& signer, const ledger::RecordKey& key,
                        const std::string& wallet) {
    const auto block = number_of(node.get(record_path("/v1/state", key)), "block");
    ProofSubject subject{{key, {"wallets", wallet}}, std::to_string(block), {}};
    if (const auto member = node.get("/v1/state/wallets/" + wallet); member.find("organisation"))
        subject.records.push_back({"roles", "organisation." + text_of(member, "organisation")});
    Json payload;
    try {
        payload = request_proof(node, subject, std::nullopt);
    } catch (const RefusedError&) {
        subject.at = "final";  // long after an interruption, the state of that block is gone
        payload = request_proof(node, subject, std::nullopt);
    }
    return sign_proof(signer, payload, subject, std::nullopt, node.clock().now());
}

}  // namespace

UnfinishedBatch begin_batch(const Node& node, const jose::PublicKey& key) {
    require_notary_contract(node);
    return {text_of(node.get("/v1/network"), "id"),
            text_of(node.get("/v1/wallets/" + base::text(key.id())), "id"),
            {}};
}

FinishedBatch finish_batch(const Node& node, jose::Signer& signer, const UnfinishedBatch& batch) {
    const auto root = batch_root(batch.files, batch.wallet);
    write_actions(signer, node,
                  {Json::object({{"action", kBatchAction}, {"root", base::hex(root)}})},
                  {.block_seconds = kBatchWaitSeconds});
    const auto records =
        prove_batch(node, signer, notarisation_key(root, batch.wallet), batch.wallet);
    NotaryProof proof{records.token, batch.files, {}};
    if (batch.files.size() == 1) proof.position = NotaryProof::Position{0, 1, {}};
    auto notarisation = check_notarisation(proof, records.content);
    return {std::move(proof), std::move(notarisation)};
}

}  // namespace notary
