// SPDX-License-Identifier: Apache-2.0
// Creates proofs from the blocks of a chain.
#include <algorithm>
#include <utility>

#include "chain/proof_token.hpp"

namespace chain {

namespace {

/// Returns a proof without facts: that the block `at` is final.
std::optional<Proof> prove_block(const ValidBlock& tip, const BlockSummary& start,
                                 const BlockSummary& at) {
    Proof proof;
    proof.network = tip.network;
    proof.start = start.token.jws.token;
    auto final = start.height();
    if (at.height() > start.height()) {
        auto succession = prove_succession(tip, start, at.height());
        if (!succession) return std::nullopt;
        final = succession->final;
        proof.finality = start.finality_proof;
        proof.steps = std::move(succession->steps);
        proof.keys = std::move(succession->keys);
        proof.final = tip.summary_at(final).token.jws.token;
    }
    if (at.height() != final)
        proof.history = Proof::Earlier{at.token.jws.token, history_path(tip, final, at.height())};
    return proof;
}

}  // namespace

std::optional<Proof> prove(const ValidBlock& tip, const BlockSummary& start, const BlockSummary& at,
                           const std::vector<ledger::RecordKey>& keys) {
    auto proof = prove_block(tip, start, at);
    if (!proof) return std::nullopt;
    const auto state = tip.state_at(at.height());
    if (!state && !keys.empty()) return std::nullopt;
    // Neighbours in the tree have most hashes in common.
    auto sorted = keys;
    std::ranges::sort(sorted, {}, ledger::key_hash);
    std::vector<RecordProof> records;
    for (const auto& key : sorted) records.push_back(prove_record(*state, key));
    proof->facts = std::move(records);
    return proof;
}

std::optional<Proof> prove(const ValidBlock& tip, const BlockSummary& start,
                           const ExecutedBlock& at, int index) {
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
