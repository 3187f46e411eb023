// SPDX-License-Identifier: Apache-2.0
// What a node knows about a valid block, in three sizes.  A BlockSummary is small, and all that
// later blocks depend on.  An ExecutedBlock adds the entries and their results.  A node keeps both
// on the disk for all final blocks.  A ValidBlock (valid_block.hpp) adds the state, and exists only
// for recent blocks.
#pragma once
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "chain/block.hpp"
#include "chain/merkle.hpp"
#include "chain/proof.hpp"
#include "chain/segment.hpp"
#include "ledger/apply.hpp"
#include "ledger/protocol.hpp"
#include "ledger/witnesses.hpp"

namespace chain {

struct BlockSummary {
    BlockToken token;
    base::NetworkId network;
    std::int64_t gap = 0;        // seconds since the parent, or kFollowUpGap
    ledger::Rules rules;         // for the next block
    ledger::Finality finality;   // from the state after the block
    RecordProof finality_proof;  // of the same record, for `ledger_root`
    /// For a checkpoint: the keys that may sign a vote for it, sorted.  Nullopt for a block below a
    /// snapshot, whose votes are all in blocks that are proven to be final.
    std::optional<std::vector<base::KeyId>> voting_keys;
    base::Height last_transaction;  // height of the newest block with a transaction
    base::WalletId miner_wallet;    // owner of the key that signed the block
    SegmentPosition segments;
    MerkleList history;  // of the ids of all blocks, including this one

    [[nodiscard]] const base::BlockId& id() const { return token.id; }
    [[nodiscard]] const Header& header() const { return token.header; }
    [[nodiscard]] base::Height height() const { return header().height; }
    [[nodiscard]] const base::KeyId& miner() const { return token.jws.kid; }
    [[nodiscard]] base::uint128 work() const { return header().work; }
    [[nodiscard]] const ledger::Params& params() const { return rules.params; }
};

/// Returns a summary with the members that follow from the token and from the state after the
/// block: `token`, `rules`, `finality`, `finality_proof` and `voting_keys`.
BlockSummary summary_of_state(const BlockToken& token, const ledger::State& state);

struct BlockBody {
    Block content;
    std::vector<ledger::Receipt> receipts = {};
    ledger::RecordDiff protocol_changes = {};  // see ledger::State::protocol_changes
    /// The records of the collection `changes` that the block has removed.  They have the tokens of
    /// the functions that an approval has registered.
    std::vector<std::string> closed_changes = {};
};

/// Copies share the body.
struct ExecutedBlock : BlockSummary {
    ExecutedBlock(BlockSummary summary, std::shared_ptr<const BlockBody> shared_body)
        : BlockSummary{std::move(summary)}, body{std::move(shared_body)} {}

    const std::shared_ptr<const BlockBody> body;
    const Block& content = body->content;
    const std::vector<ledger::Receipt>& receipts = body->receipts;
};

}  // namespace chain
