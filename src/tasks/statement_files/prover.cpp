// SPDX-License-Identifier: Apache-2.0
#include "statement_files/prover.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/loose_json.hpp"
#include "client/outsiders/vouched_proofs.hpp"
#include "os/random.hpp"
#include "statement_files/proven_heads.hpp"
#include "wallet/derived_key.hpp"

namespace statement_files {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kProofKeySeedBytes = 32;
constexpr std::chrono::seconds kFinalityWait{30};
constexpr std::chrono::milliseconds kFinalityPause{250};

/// Returns the heads in the node's last block, which may not be final.
ledger::TrailHeads request_newest_heads(const client::Node& node,
                                        const std::vector<std::string>& trails) {
    ledger::TrailHeads heads;
    for (const auto& name : trails) {
        const auto record = node.find(client::record_path("/v1/state", ledger::trail_key(name)));
        if (const auto head = ledger::TrailHead::from_json(record.value_or(Json{})))
            heads.emplace(name, *head);
    }
    return heads;
}

bool is_finality_in_progress(const client::Node& node) {
    const auto status = node.get("/v1/status");
    const auto& finality = loose::member_or_null(status, "finality");
    // A node that runs alone gets no votes but its own.
    if (status.find("may_lack_erasures") != nullptr &&
        (loose::member_or_null(finality, "voters") != Json{1} ||
         loose::text_or_empty(finality, "witness") != "votes"))
        return false;
    return loose::member_or_null(finality, "in_progress") == Json{true};
}

bool has_reached(const ledger::TrailHeads& heads, const ledger::TrailHeads& newest) {
    return std::ranges::all_of(newest, [&](const auto& one) {
        const auto found = heads.find(one.first);
        return found != heads.end() && found->second.count >= one.second.count;
    });
}

}  // namespace

Prover::Prover(client::Node node, std::optional<ledger::Checkpoint> pin, jose::Signer* signer)
    : node_{std::move(node)}, pin_{pin}, signer_{signer} {
    if (signer_ != nullptr) return;
    // That takes a quarter of the time that OpenSSL needs for a key.
    new_key_ = jose::signer_from_der(
                   wallet::derive_private_der(jose::Secret{os::random_bytes(kProofKeySeedBytes)}))
                   .value();
    signer_ = new_key_.get();
}

client::SignedProof Prover::prove_heads(const std::vector<std::string>& trails,
                                        std::optional<base::Time> at) {
    const client::ProofSubject subject{list_proven_records(trails), "final", {}};
    const auto sign = [&](const Json& payload) {
        return client::sign_proof(*signer_, payload, subject, pin_, node_.clock().now());
    };
    const auto newest = request_newest_heads(node_, trails);
    const base::Time last{
        client::number_of(client::member_of(node_.get("/v1/chain"), "head"), "iat")};
    const auto is_after_day = [&](const chain::CheckedProof& proof) {
        return at && proof.block.header.iat > *at;
    };
    const auto is_recent = [&](const chain::CheckedProof& proof) {
        return at && last > *at ? is_after_day(proof)
                                : has_reached(find_heads(proof, trails), newest);
    };
    Json payload;
    for (const auto end = node_.clock().steady_now() + kFinalityWait;;
         node_.clock().sleep_for(kFinalityPause)) {
        // Nobody hurries to make the empty blocks of an idle network final.
        const bool may_wait = is_finality_in_progress(node_) && node_.clock().steady_now() < end;
        payload = client::request_proof(node_, subject, pin_);
        if (!may_wait || is_recent(sign(payload).content)) break;
    }
    // An earlier block can have vouchers, but it must not make the statement less complete.
    if (auto vouched = client::move_to_vouched_block(node_, subject, pin_, payload);
        is_after_day(sign(vouched).content))
        payload = std::move(vouched);
    client::add_vouchers(node_, payload);
    return sign(payload);
}

std::optional<std::string> Prover::prove_old_head(const std::string& trail,
                                                  const std::string& transaction) {
    const client::ProofSubject subject{{}, "final", transaction};
    auto payload = client::request_proof(node_, subject, pin_);
    auto receipt = client::member_of(payload, "receipt");
    if (loose::part_or_null(receipt, {"line", "trails", trail}).is_null()) return std::nullopt;
    // The token has arguments that the statement does not show, and the secret of salts.
    for (const char* member : {"entry", "entry_path"}) receipt.erase(member);
    payload.set("receipt", std::move(receipt));
    if (!client::add_vouchers(node_, payload)) return std::nullopt;
    return client::sign_proof(*signer_, payload, subject, pin_, node_.clock().now()).token;
}

}  // namespace statement_files
