// SPDX-License-Identifier: Apache-2.0
// How a newcomer can trust the state after a block H without the blocks before it.
//
// Roots and work prove nothing, because anyone can mine a chain with records of their choice.  The
// newcomer knows only one block: block 0, or the block that its link pins.  So an offer shows:
// 1.  The succession of witnesses leads from the trusted block to a final block F.
// 2.  F's history contains the trusted block.  If witnesses have made two branches final, a
//     succession leads to both, and the pin must decide.
// 3.  F's history contains H.  H may lie below the pin.
// 4.  H is final in F's own state.  Blocks after H can contain votes for earlier checkpoints, and
//     the newcomer cannot know who was allowed to sign them.  After F, no block can contain such a
//     vote.  The newcomer pins F, so it keeps these votes only in blocks that are final.
// 5.  The earlier blocks are the ancestors of H.  Later blocks need their miners (`miner_spacing`),
//     the time of H's parent (difficulty), and the checkpoints from the last final one on (votes).
//     If one were missing, the newcomer could not validate the next block.
#include "chain/snapshot_offer.hpp"

#include <algorithm>
#include <bit>

#include "base/assert.hpp"
#include "chain/unsigned_proof.hpp"

namespace chain {

using base::Height;

namespace {

/// The largest value of the parameter `miner_spacing`.
constexpr std::int64_t kEarlierBlocksMin = 64;
/// More are needed only if no block became final for a long time before the snapshot.
constexpr std::int64_t kEarlierBlocksMax = 4'096;

base::Refusal false_offer(std::string detail) {
    return {base::Fault::bad_proof, std::move(detail)};
}

/// `final` is the last final block according to the parent of the block at `height`.
Height first_earlier_height(Height height, Height final) {
    return {std::clamp<std::int64_t>(height.value - kEarlierBlocksMin, 0, final.value)};
}

/// Requires: the proof leads to the root of a final block, and has a text.
ledger::Finality proven_finality(const RecordProof& proof) {
    const ledger::State empty;
    ledger::Overlay view{&empty};
    view.apply({{ledger::kFinalityKey, proof.text}});
    return ledger::read_finality(view);
}

bool states_finality(const RecordProof& proof) {
    return proof.key == ledger::kFinalityKey && proof.text.has_value();
}

bool is_in_history(const ledger::Checkpoint& block, const std::vector<base::Hash>& path,
                   const Header& later) {
    return check(LineProof{block.height.value, path}, base::view(block.id.hash), later.height.value,
                 later.history_root)
        .has_value();
}

/// Checks the points 1, 2 and 4.  Returns the block F.
base::RuleResult<BlockToken> check_final_block(const SnapshotOffer& offer,
                                               const NetworkTrust& trust,
                                               jose::Verifier& verifier) {
    const auto trusted = trust.pin.value_or(ledger::Checkpoint{{0}, trust.network});
    // This comes first, so that a stranger cannot make the node verify a succession of its own.
    const auto start = parse_block_token(offer.proof.start);
    if (offer.proof.network != trust.network || !start || start->id != trusted.id)
        return false_offer("start: it is not the block that this node trusts");
    const auto checked = check_unsigned_proof(offer.proof, verifier);
    if (!checked) return checked.error();
    const auto& final = checked->block;
    if (final.id != trusted.id && !is_in_history(trusted, offer.start_path, final.header))
        return false_offer("start_path: the chain does not contain the trusted block");
    const auto* records = std::get_if<std::vector<RecordProof>>(&offer.proof.facts);
    if (records == nullptr || records->size() != 1 || !states_finality(records->front()))
        return false_offer("proof: it is not about the record finality/now");
    if (proven_finality(records->front()).final < offer.file.height)
        return false_offer("proof: the block of the snapshot is not final in the proven state");
    return final;
}

/// Checks point 5.  Requires: the block of the offer is proven.
base::RuleResult<void> check_earlier_blocks(const SnapshotOffer& offer) {
    if (offer.earlier.empty()) return false_offer("earlier: blocks are missing");
    const Header* oldest = &offer.block.token.header;
    for (auto block = offer.earlier.rbegin(); block != offer.earlier.rend(); ++block) {
        if (block->token.id != oldest->prev)
            return false_offer("earlier: a block is not the parent of the next");
        oldest = &block->token.header;
        if (!states_finality(block->finality) || !check(block->finality, oldest->ledger_root))
            return false_offer("earlier: a path does not lead to the ledger root");
    }
    const auto final = proven_finality(offer.earlier.back().finality).final;
    if (oldest->height != first_earlier_height(offer.file.height, final))
        return false_offer("earlier: the list begins with the wrong block");
    const auto leaves = static_cast<std::uint64_t>(oldest->height.value);
    if (std::ssize(offer.peaks) != std::popcount(leaves) ||
        (leaves > 0 && MerkleList{offer.peaks, leaves}.root() != oldest->history_root))
        return false_offer("peaks: they do not lead to the history root");
    return {};
}

/// The record of a key stays if the key is replaced or its wallet is revoked.
base::WalletId owner_of_key(const ledger::State& state, const base::KeyId& key) {
    const auto record = state.get({"keys", base::text(key)});
    JOT_ASSERT(record.has_value());
    return *base::id_from_text<base::WalletId>(
        *base::parse_json(*record)->find("wallet")->string());
}

}  // namespace

std::string snapshot_name(Height height) { return "base-" + std::to_string(height.value); }

std::optional<SnapshotOffer> make_snapshot_offer(const ValidBlock& tip, Height start,
                                                 const SnapshotFile& file) {
    const auto final = tip.summary_at(tip.finality.final);
    if (start > final.height() || final.finality.final < file.height) return std::nullopt;
    const auto first =
        first_earlier_height(file.height, tip.summary_at({file.height.value - 1}).finality.final);
    if (file.height.value - first.value > kEarlierBlocksMax) return std::nullopt;
    auto proof = prove(tip, tip.summary_at(start), final, std::vector<ledger::RecordKey>{});
    if (!proof) return std::nullopt;

    SnapshotOffer offer;
    offer.file = file;
    offer.proof = std::move(*proof);
    offer.proof.facts = std::vector{final.finality_proof};
    if (start < final.height()) offer.start_path = history_path(tip, final.height(), start);
    offer.block_path = history_path(tip, final.height(), file.height);
    offer.block = tip.block_at(file.height).content;
    for (auto height = first; height < file.height; height = height.next()) {
        auto block = tip.summary_at(height);
        offer.earlier.push_back({std::move(block.token), std::move(block.finality_proof)});
    }
    if (first.value > 0) offer.peaks = tip.summary_at({first.value - 1}).history.peaks();
    return offer;
}

base::RuleResult<ProvenSnapshot> ProvenSnapshot::check(SnapshotOffer offer,
                                                       const NetworkTrust& trust,
                                                       jose::Verifier& verifier) {
    if (offer.file.bytes < 1 || offer.file.bytes > kSnapshotBytesMax)
        return false_offer("bytes: no snapshot has this length");
    const auto final = check_final_block(offer, trust, verifier);
    if (!final) return final.error();
    const auto& token = offer.block.token;
    if (!is_in_history({offer.file.height, token.id}, offer.block_path, final->header))
        return false_offer("block_path: the final chain does not contain the block");
    if (merkle_root(offer.block.entries) != token.header.entries_root)
        return false_offer("block: the entries do not match the entries root");
    if (const auto valid = check_earlier_blocks(offer); !valid) return valid.error();
    return ProvenSnapshot{std::move(offer), {final->header.height, final->id}};
}

ProvenSnapshot::Blocks ProvenSnapshot::blocks(const ledger::State& state) const {
    auto last = summary_of_state(token(), state);
    const auto& oldest = offer_.earlier.front().token.header;
    MerkleList history{offer_.peaks, static_cast<std::uint64_t>(oldest.height.value)};
    auto previous = oldest;
    const auto complete = [&](BlockSummary& block) {
        block.network = offer_.proof.network;
        block.gap = gap_of(previous.work, previous.iat, block.header());
        previous = block.header();
        block.last_transaction = block.height();  // an upper bound, which only miners use
        block.miner_wallet = owner_of_key(state, block.miner());
        block.segments.is_known = false;
        history.append(base::view(block.id().hash));
        block.history = history;
    };
    std::vector<BlockSummary> earlier;
    for (const auto& proven : offer_.earlier) {
        auto& block = earlier.emplace_back();
        block.token = proven.token;
        block.rules = last.rules;  // votes need only `checkpoint_interval`, which never changes
        block.finality = proven_finality(proven.finality);
        block.finality_proof = proven.finality;
        complete(block);
    }
    complete(last);
    return {{std::move(last), std::make_shared<BlockBody>(BlockBody{offer_.block})},
            std::move(earlier)};
}

}  // namespace chain
