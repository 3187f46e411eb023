// SPDX-License-Identifier: Apache-2.0
#include "statement_files/proven_heads.hpp"

#include <optional>
#include <variant>

#include "base/loose_json.hpp"
#include "client/proofs.hpp"
#include "client/proving/proven_records.hpp"
#include "statements/refusal.hpp"

namespace statement_files {

namespace loose = base::loose;
using base::Json;

namespace {

Json parse_fact(std::string_view text) { return base::parse_json(text).value_or(Json{}); }

}  // namespace

std::vector<ledger::RecordKey> list_proven_records(const std::vector<std::string>& trails) {
    std::vector<ledger::RecordKey> keys{ledger::trails_beginning_key()};
    for (const auto& name : trails) keys.push_back(ledger::trail_key(name));
    return keys;
}

ledger::TrailHeads find_heads(const chain::CheckedProof& proof,
                              const std::vector<std::string>& trails) {
    const auto* receipt = std::get_if<chain::ReceiptProof>(&proof.proof.facts);
    const auto line = receipt != nullptr ? parse_fact(receipt->line) : Json{};
    const auto records = client::records_of(proof.proof);
    ledger::TrailHeads heads;
    for (const auto& name : trails) {
        auto head = ledger::TrailHead::from_json(loose::part_or_null(line, {"trails", name}));
        if (const auto found = records.find(client::record_name(ledger::trail_key(name)));
            found != records.end())
            head = found->second->text
                       ? ledger::TrailHead::from_json(parse_fact(*found->second->text))
                       : ledger::TrailHead::start(name);
        if (head) heads.emplace(name, *head);
    }
    return heads;
}

statements::Proven read_proven(const chain::CheckedProof& proof,
                               const std::vector<std::string>& trails) {
    const auto records = client::records_of(proof.proof);
    const auto found = records.find(client::record_name(ledger::trails_beginning_key()));
    auto heads = find_heads(proof, trails);
    if (found == records.end() || heads.size() != trails.size())
        throw statements::Refusal{"the proof lacks the head of a trail, or their beginning."};
    const auto begins =
        loose::number_or(parse_fact(found->second->text.value_or("null")), "iat", -1);
    if (begins < 0)
        throw statements::Refusal{"the network keeps no trails yet. They begin when its switch to "
                                  "protocol version 3 is final (docs/UPGRADING.md)."};
    return {proof.proof.network,    proof.block.id, proof.block.header.height,
            proof.block.header.iat, {begins},       std::move(heads)};
}

}  // namespace statement_files
