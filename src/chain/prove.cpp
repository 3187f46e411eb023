// SPDX-License-Identifier: Apache-2.0
// Creates proofs from the blocks of a chain.
#include <algorithm>
#include <utility>

#include "chain/proof_token.hpp"

namespace chain {

namespace {

/// Returns a proof without facts: that the block `at` is final.
std::optional<Proof> prove_block(const ValidBlock& tip, const ValidBlock& start,
                                 const ValidBlock& at) {
    Proof proof;
    proof.network = tip.network;
    proof.start = start.content.token.jws.token;
    const auto* final = &start;
    if (at.height() > start.height()) {
        auto succession = prove_succession(tip, start, at.height());
        if (!succession) return std::nullopt;
        final = succession->final;
        proof.finality = prove_record(start.state, ledger::kFinalityKey);
        proof.steps = std::move(succession->steps);
        proof.keys = std::move(succession->keys);
        proof.final = final->content.token.jws.token;
    }
    if (&at != final)
        proof.history =
            Proof::Earlier{at.content.token.jws.token, history_path(*final, at.height())};
    return proof;
}

}  // namespace

std::optional<Proof> prove(const ValidBlock& tip, const ValidBlock& start, const ValidBlock& at,
                           const std::vector<ledger::RecordKey>& keys) {
    auto proof = prove_block(tip, start, at);
    if (!proof) return std::nullopt;
    // Neighbours in the tree have most hashes in common.
    auto sorted = keys;
    std::ranges::sort(sorted, {}, ledger::key_hash);
    std::vector<RecordProof> records;
    for (const auto& key : sorted) records.push_back(prove_record(at.state, key));
    proof->facts = std::move(records);
    return proof;
}

std::optional<Proof> prove(const ValidBlock& tip, const ValidBlock& start, const ValidBlock& at,
                           int index) {
    auto proof = prove_block(tip, start, at);
    if (!proof) return std::nullopt;
    std::vector<std::string> receipts;
    for (const auto& receipt : at.receipts) receipts.push_back(ledger::receipt_line(receipt));
    const auto position = static_cast<std::size_t>(index);
    const auto& entries = at.content.entries;
    proof->facts = ReceiptProof{entries.at(position), receipts.at(position),
                                prove_line(receipts, index), prove_line(entries, index).path};
    return proof;
}

}  // namespace chain
