// SPDX-License-Identifier: Apache-2.0
// Checks proofs.
#include "chain/proof_token.hpp"

#include <utility>

#include "chain/unsigned_proof.hpp"

namespace chain {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// `member` names the member of the payload that contains the token.
base::RuleResult<BlockToken> read_block(std::string_view token, const char* member) {
    auto block = parse_block_token(token);
    if (!block) return Refusal{block.fault(), member};
    return block;
}

/// The signature must match the key in the payload, and `kid` must be the thumbprint of that key.
base::RuleResult<void> check_signature(const jose::Jws& jws, jose::Verifier& verifier) {
    const auto key = jose::PublicKey::from_jwk(*base::parse_json(jws.payload)->find("jwk"));
    if (!key) return Refusal{key.fault(), "jwk"};
    if (key->id() != jws.kid) return Refusal{Fault::payload_value, "jwk"};
    if (!verifier.verify(jws, *key)) return Refusal{Fault::bad_signature, "iss"};
    return {};
}

/// Follows the steps from the start to the final block.  Returns the final block.
base::RuleResult<BlockToken> check_succession(const Proof& proof, const BlockToken& start,
                                              jose::Verifier& verifier) {
    if (proof.steps.empty()) return start;
    if (!check(*proof.finality, start.header.ledger_root))
        return Refusal{Fault::bad_proof, "start: the path does not lead to the ledger root"};
    auto succession = Succession::begin(proof.network, start.header.height, *proof.finality->text);
    if (!succession) return succession.error();
    for (const auto& step : proof.steps)
        if (const auto valid = succession->follow(step, proof.keys, verifier); !valid)
            return valid.error();
    auto final = proof.final.empty() ? base::RuleResult<BlockToken>{start}
                                     : read_block(proof.final, "final");
    if (final && final->id != proof.steps.back().source.id)
        return Refusal{Fault::bad_proof, "final: the last step makes another block final"};
    return final;
}

base::RuleResult<BlockToken> check_history(const Proof& proof, const BlockToken& final) {
    if (!proof.history) return final;
    auto block = read_block(proof.history->block, "history");
    if (!block) return block.error();
    const LineProof in_history{block->header.height.value, proof.history->path};
    if (!check(in_history, base::view(block->id.hash), final.header.height.value,
               final.header.history_root))
        return Refusal{Fault::bad_proof,
                       "history: the path does not lead from the block to the history root"};
    return block;
}

base::RuleResult<void> check_receipt(const ReceiptProof& proof, const Header& header) {
    const auto in_receipts =
        check(proof.in_receipts, proof.line, header.entries_count, header.receipts_root);
    if (!in_receipts) return in_receipts;
    if (proof.entry.empty()) return {};
    const LineProof in_entries{proof.in_receipts.index, proof.entry_path};
    if (!check(in_entries, proof.entry, header.entries_count, header.entries_root))
        return Refusal{Fault::bad_proof,
                       "receipt: entry_path does not lead from the entry to the entries root"};
    const auto line = *base::parse_json(proof.line);
    const Json* id = line.find("id");
    if (id == nullptr || *id != Json{base::hex(base::sha256(proof.entry))})
        return Refusal{Fault::bad_proof, "receipt: it belongs to another entry"};
    return {};
}

base::RuleResult<void> check_facts(const Proof& proof, const Header& header) {
    if (const auto* receipt = std::get_if<ReceiptProof>(&proof.facts))
        return check_receipt(*receipt, header);
    for (const auto& record : std::get<std::vector<RecordProof>>(proof.facts)) {
        const bool is_protocol = contract::is_protocol_collection(record.key.collection);
        const auto& root = is_protocol ? header.ledger_root : header.state_root;
        if (const auto valid = check(record, root); !valid) return valid;
    }
    return {};
}

}  // namespace

base::RuleResult<CheckedProof> check_proof(std::string_view token, jose::Verifier& verifier) {
    const auto jws = jose::parse_jws(token, jose::Typ::proof);
    if (!jws) return jws.fault();
    auto read = read_proof(*jws);
    if (!read) return read.error();
    if (const auto valid = check_signature(*jws, verifier); !valid) return valid.error();
    auto checked = check_unsigned_proof(std::move(read->proof), verifier);
    if (!checked) return checked;
    checked->iss = read->iss;
    checked->iat = read->iat;
    return checked;
}

base::RuleResult<CheckedProof> check_unsigned_proof(Proof proof, jose::Verifier& verifier) {
    const auto start = read_block(proof.start, "start");
    if (!start) return start.error();
    if (start->header.height.value == 0 && start->id != proof.network)
        return Refusal{Fault::bad_proof, "network: it is not the id of block 0"};
    auto final = check_succession(proof, *start, verifier);
    if (!final) return final.error();
    auto block = check_history(proof, *final);
    if (!block) return block.error();
    if (const auto valid = check_facts(proof, block->header); !valid) return valid.error();
    return CheckedProof{{std::move(proof), {}, {}},
                        {start->header.height, start->id},
                        std::move(*block),
                        std::move(*final)};
}

bool is_trusted(const CheckedProof& proof, const NetworkTrust& trust) {
    const bool from_pin = trust.pin && proof.start == *trust.pin;
    return proof.proof.network == trust.network && (from_pin || proof.start.id == trust.network);
}

bool is_proof(std::string_view text) { return jose::parse_jws(text, jose::Typ::proof).has_value(); }

}  // namespace chain
