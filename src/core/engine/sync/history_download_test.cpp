// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/history_download.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "engine/peers/history_answers.hpp"

namespace engine {
namespace {

constexpr wire::PeerId kFirst{1};
constexpr wire::PeerId kSecond{2};

/// A node with two peers that lacks the blocks 1 to 10.  Segments have 4 blocks.
class History : public testing::Test {
  protected:
    History() {
        while (tip().height().value < 11) EXPECT_TRUE(net.mine({}).has_value());
        restart();
    }
    void restart() {
        download.emplace(MissingHistory{{11}, tip().header().history_root}, *net.chain->genesis());
        download->add_peer(kFirst);
        download->add_peer(kSecond);
    }
    const chain::ValidBlock& tip() { return *net.chain->tip(); }
    bool waits() { return std::holds_alternative<std::monostate>(download->next_step(now)); }
    HistoryDownload::Batch batch() {
        return std::get<HistoryDownload::Batch>(download->next_step(now));
    }
    template <class Message>
    Message question_to(wire::PeerId peer) {
        const auto question = std::get<HistoryDownload::Question>(download->next_step(now));
        EXPECT_EQ(question.peer, peer);
        return std::get<Message>(question.message);
    }
    wire::OldIds honest_ids(wire::PeerId peer) {
        return answer(question_to<wire::GetOldIds>(peer), tip(), offers, work);
    }
    wire::OldBlocks honest_lines(wire::PeerId peer) {
        return answer(question_to<wire::GetOldBlocks>(peer), tip(), work);
    }
    void prove_ids(wire::PeerId peer) { download->receive(peer, honest_ids(peer), now); }
    void offer_first_segment() {
        const auto segment = *chain::find_segment(tip(), 0);
        offers = {{chain::segment_name(0), segment.id, segment.first, segment.last}};
    }
    void deliver_file(std::int64_t last) {
        download->file_fetched(now);
        EXPECT_EQ(batch().ids.back(), tip().id_at({last}));
        download->end_batch(tip().summary_at({last}), now);
    }

    chain::TestNetwork net{{.segment_blocks_max = 4}};
    std::optional<HistoryDownload> download;
    std::vector<wire::FileOffer> offers;
    Work work;
    base::Time now{1'000};
};

TEST_F(History, comes_as_a_segment_and_then_as_lines) {
    offer_first_segment();
    prove_ids(kFirst);
    EXPECT_TRUE(waits());
    ASSERT_NE(download->file(), nullptr);
    deliver_file(3);
    prove_ids(kFirst);
    EXPECT_EQ(download->file(), nullptr);
    download->receive(kFirst, honest_lines(kFirst), now);
    const auto rest = batch();
    ASSERT_EQ(rest.blocks.size(), 7U);
    EXPECT_TRUE(std::ranges::equal(rest.blocks, rest.ids, matches_id));
    download->end_batch(tip().summary_at({10}), now);
    EXPECT_TRUE(waits());
}

// Threat: false-history
TEST_F(History, proof_covers_every_id) {
    for (std::int64_t end = 2; end <= 11; ++end) {
        const MissingHistory history{{end}, tip().summary_at({end}).header().history_root};
        const auto& known = net.chain->genesis()->history;
        wire::OldIds ids{{1}};
        for (std::int64_t last = 1; last < end; ++last) {
            ids.ids.push_back(tip().id_at({last}));
            ids.path = chain::history_path(tip(), {end}, {last});
            EXPECT_TRUE(proves_ids(ids, known, history));
            for (std::size_t i = 0; i < ids.ids.size(); ++i) {
                auto forged = ids;
                forged.ids[i] = {};
                EXPECT_FALSE(proves_ids(forged, known, history));
            }
        }
    }
}

// Threat: false-history
TEST_F(History, of_a_valid_side_branch_is_not_accepted) {
    auto side = net.chain->find(tip().id_at({4}));
    while (side->height().value < 11)
        side =
            *chain::validate_block(side, net.block_on(side, {}, "founder", 2), net.now, net.cache);
    download->receive(kFirst, answer(question_to<wire::GetOldIds>(kFirst), *side, {}, work), now);
    prove_ids(kSecond);
    download->receive(kSecond, answer(question_to<wire::GetOldBlocks>(kSecond), *side, work), now);
    EXPECT_TRUE(waits());
    EXPECT_FALSE(download->has_source());
    now.seconds += HistoryDownload::kRetrySeconds;
    EXPECT_EQ(question_to<wire::GetOldIds>(kFirst).first.value, 1);
}

// Threat: false-history
TEST_F(History, with_forged_entries_is_the_fault_of_the_peer) {
    prove_ids(kFirst);
    auto lines = honest_lines(kFirst);
    lines.lines.at(1) = "a.b.c";
    download->receive(kFirst, lines, now);
    const auto forged = batch();
    EXPECT_FALSE(matches_id(forged.blocks.front(), forged.ids.front()));
    download->end_batch(*net.chain->genesis(), now);
    prove_ids(kSecond);
}

// Threat: false-history
TEST_F(History, comes_from_the_next_peer_after_an_empty_short_or_missing_answer) {
    const auto question = question_to<wire::GetOldIds>(kFirst);
    download->receive(kFirst, answer(question, *net.chain->genesis(), {}, work), now);
    prove_ids(kSecond);

    restart();
    prove_ids(kFirst);
    auto lines = honest_lines(kFirst);
    lines.lines.pop_back();
    download->receive(kFirst, lines, now);
    prove_ids(kSecond);

    restart();
    download->receive(kSecond, honest_ids(kFirst), now);  // it was not asked
    download->receive_progress({kFirst, HistoryDownload::kLateBytes});
    now.seconds += HistoryDownload::kLateSeconds + 1;
    EXPECT_TRUE(waits());
    ++now.seconds;
    prove_ids(kSecond);
}

TEST_F(History, comes_from_the_next_peer_after_a_slow_or_shortened_segment) {
    offer_first_segment();
    prove_ids(kFirst);
    now.seconds += HistoryDownload::kQuickSeconds + 1;
    deliver_file(3);
    prove_ids(kSecond);

    restart();
    offers.front().last = {1};
    prove_ids(kFirst);
    deliver_file(1);
    prove_ids(kSecond);
}

TEST_F(History, comes_as_lines_if_the_segment_does_not_arrive) {
    offer_first_segment();
    download->remove_peer(kSecond);
    prove_ids(kFirst);
    now.seconds += kMetadataSeconds + 1;
    EXPECT_TRUE(waits());
    EXPECT_EQ(download->file(), nullptr);
    now.seconds += HistoryDownload::kRetrySeconds;
    prove_ids(kFirst);
    EXPECT_EQ(honest_lines(kFirst).first.value, 1);

    download->receive(kFirst, wire::OldBlocks{{1}}, now);
    now.seconds += HistoryDownload::kRetrySeconds;
    prove_ids(kFirst);
    EXPECT_NE(download->file(), nullptr);
}

TEST_F(History, continues_if_the_peer_leaves_during_a_batch) {
    prove_ids(kFirst);
    download->receive(kFirst, honest_lines(kFirst), now);
    batch();
    download->remove_peer(kFirst);
    download->end_batch(tip().summary_at({5}), now);
    EXPECT_EQ(question_to<wire::GetOldIds>(kSecond).first.value, 6);
}

TEST_F(History, block_can_span_several_messages) {
    const std::vector ids{tip().id_at({1})};
    BlockAssembler assembler;
    std::vector<chain::Block> blocks;
    while (blocks.empty()) {
        const auto part = answer(wire::GetOldBlocks{{1}, {2}, assembler.lines()}, tip(), work);
        blocks = assembler.add({part.lines.at(0)}, ids).value();
    }
    EXPECT_EQ(chain::block_text(blocks.front()), tip().text_at({1}));
    EXPECT_TRUE(answer(wire::GetOldBlocks{{1}, {9}, 3}, tip(), work).lines.empty());
}

}  // namespace
}  // namespace engine
