// SPDX-License-Identifier: Apache-2.0
#include "chain/snapshot_offer.hpp"

#include <gtest/gtest.h>

#include "chain/votes_fixture.hpp"

namespace chain {

namespace {

constexpr base::Height kSnapshot{76};

struct SnapshotOfferTest : testing::Test {
    static TestNetwork& net() {
        static TestNetwork shared;
        mine_with_votes(shared, 100);
        return shared;
    }
    static SnapshotOffer offer_of(const TestNetwork& from, std::int64_t start,
                                  base::Height height = kSnapshot) {
        return make_snapshot_offer(*from.chain->tip(), {start}, {height, {}, 1'000}).value();
    }
    base::RuleResult<ProvenSnapshot> receive() {
        auto decoded = decode_snapshot_offer(encode_snapshot_offer(offer));
        if (!decoded) return decoded.error();
        return ProvenSnapshot::check(std::move(*decoded), trust, verifier);
    }
    /// Returns the member for which the offer is refused, and restores the honest offer.
    std::string false_member() {
        const auto result = receive();
        offer = offer_of(net(), 0);
        if (result) return "none";
        return result.error().detail.substr(0, result.error().detail.find(':'));
    }
    void pin(std::int64_t height) { trust.pin = {{height}, tip.id_at({height})}; }
    /// Returns another chain with the same block 0, which has a record of its own.
    static TestNetwork other_branch() {
        TestNetwork other;
        EXPECT_TRUE(other.mine({other.tx("founder", 5, {note("forged")})}).has_value());
        mine_with_votes(other, 28);
        return other;
    }

    const ValidBlock& tip = *net().chain->tip();
    SnapshotOffer offer = offer_of(net(), 0);
    NetworkTrust trust{tip.network, {}};
    jose::Verifier verifier;
};

TEST_F(SnapshotOfferTest, has_all_that_the_next_blocks_need) {
    const auto proven = receive();
    ASSERT_TRUE(proven.has_value()) << proven.error().detail;
    EXPECT_EQ(proven->pin().id, tip.id_at(tip.finality.final));
    const auto state = *tip.state_at(kSnapshot);
    const auto blocks = proven->blocks(state);
    ValidBlockPtr last;
    for (const auto& block : blocks.earlier) {
        EXPECT_EQ(block.miner_wallet, tip.summary_at(block.height()).miner_wallet);
        last = std::make_shared<ValidBlock>(ExecutedBlock{block, std::make_shared<BlockBody>()},
                                            last, ledger::State{});
    }
    last = std::make_shared<ValidBlock>(blocks.last, last, state);
    EXPECT_EQ(last->gap, 1);
    while (last->id() != tip.id()) {
        const auto next = validate_block(last, tip.block_at(last->height().next()).content,
                                         net().now, net().cache);
        ASSERT_TRUE(next.has_value()) << next.error().detail;
        last = *next;
    }
}

TEST_F(SnapshotOfferTest, can_begin_with_a_pin_below_or_above_the_snapshot) {
    for (const std::int64_t height : {8, 76, 80, 92}) {
        pin(height);
        offer = offer_of(net(), height);
        EXPECT_EQ(false_member(), "none") << height;
    }
    EXPECT_FALSE(make_snapshot_offer(tip, {96}, offer.file));
}

// Threat: false-snapshot
TEST_F(SnapshotOfferTest, refuses_another_start_than_the_trusted_block) {
    offer = offer_of(net(), 92);
    EXPECT_EQ(false_member(), "start");
    pin(8);
    EXPECT_EQ(false_member(), "start");
}

// Threat: false-snapshot
TEST_F(SnapshotOfferTest, refuses_a_chain_with_valid_roots_and_work_but_without_the_witnesses) {
    const auto forged = offer_of(other_branch(), 0, {8});
    offer = forged;
    auto& step = offer.proof.steps.at(0);
    const auto& key = net().key("alice");
    const auto vote =
        ledger::vote_payload(tip.network, step.source, step.target, base::sha256(step.finality));
    step.signatures = {{key.id(), net().signer("alice").sign(
                                      jose::signing_input(jose::Typ::vote, key.id(), vote))}};
    offer.proof.keys = {{key.id(), key}};
    EXPECT_EQ(false_member(), "steps");

    const auto honest = offer;
    offer = forged;
    offer.proof.steps = honest.proof.steps;
    EXPECT_EQ(false_member(), "final");
    offer = forged;
    offer.proof = honest.proof;
    offer.start_path = honest.start_path;
    EXPECT_EQ(false_member(), "block_path");
}

// Threat: false-snapshot
TEST_F(SnapshotOfferTest, refuses_a_final_branch_without_the_pin) {
    pin(4);
    offer = offer_of(other_branch(), 4, {8});
    offer.proof.start = tip.summary_at({4}).token.jws.token;
    offer.proof.finality = tip.summary_at({4}).finality_proof;
    EXPECT_EQ(false_member(), "start_path");
}

TEST_F(SnapshotOfferTest, refuses_a_block_that_is_not_final_in_the_proven_state) {
    EXPECT_FALSE(make_snapshot_offer(tip, {0}, {{88}, {}, 1}));
    offer.block = tip.block_at({88}).content;
    offer.block_path = history_path(tip, {92}, {88});
    EXPECT_EQ(false_member(), "proof");
    offer.proof.facts = std::vector{tip.finality_proof};
    EXPECT_EQ(false_member(), "path");
    offer.proof.facts = std::vector{prove_record(*tip.state_at({92}), {"notes", "k"})};
    EXPECT_EQ(false_member(), "proof");
}

TEST_F(SnapshotOfferTest, refuses_false_entries_and_lengths) {
    offer.block.entries.at(0) = tip.content.entries.at(0);
    EXPECT_EQ(false_member(), "block");
    for (const auto bytes : {std::int64_t{0}, kSnapshotBytesMax + 1}) {
        offer.file.bytes = bytes;
        EXPECT_EQ(false_member(), "bytes");
    }
}

TEST_F(SnapshotOfferTest, refuses_false_or_missing_earlier_blocks) {
    offer.earlier.clear();
    EXPECT_EQ(false_member(), "earlier");
    offer.earlier.erase(offer.earlier.begin() + 9);
    EXPECT_EQ(false_member(), "earlier");
    offer.peaks = tip.summary_at(offer.earlier.front().token.header.height).history.peaks();
    offer.earlier.erase(offer.earlier.begin());
    EXPECT_EQ(false_member(), "earlier");
    offer.earlier.at(9).finality.text = "{}";
    EXPECT_EQ(false_member(), "earlier");
}

TEST_F(SnapshotOfferTest, refuses_false_peaks_even_if_they_have_the_right_root) {
    offer.peaks = {offer.earlier.front().token.header.history_root};
    EXPECT_EQ(false_member(), "peaks");
    offer.peaks.back() = {};
    EXPECT_EQ(false_member(), "peaks");
}

TEST_F(SnapshotOfferTest, refuses_a_changed_byte_and_a_missing_end) {
    const auto bytes = encode_snapshot_offer(offer_of(net(), 0, {4}));
    for (std::size_t at = 0; at < bytes.size(); at += 61) {
        EXPECT_FALSE(decode_snapshot_offer(bytes.substr(0, at)).has_value());
        auto changed = bytes;
        changed[at] ^= 1;
        const auto decoded = decode_snapshot_offer(changed);
        // Only the download can show that the torrent or its length is false.
        if (!decoded || decoded->file != SnapshotFile{{4}, {}, 1'000}) continue;
        EXPECT_FALSE(ProvenSnapshot::check(*decoded, trust, verifier).has_value()) << at;
    }
}

}  // namespace

}  // namespace chain
