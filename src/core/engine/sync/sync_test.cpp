// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/sync.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "engine/peers/answers.hpp"
#include "ledger/limits.hpp"

namespace engine {

using base::Fault;
using chain::note;

namespace {

/// A peer with a better chain, and a node that has blocks 0 to 2.
struct SyncTest : testing::Test {
    SyncTest() : ours{net.chain->genesis()} {
        for (std::int64_t height = 1; height <= 2; ++height)
            EXPECT_TRUE(ours.add(net.chain->tip()->ancestor({height})->content, now, net.cache)
                            .has_value());
        sync.add_peer(peer);
    }
    void grow(int blocks) {
        for (int i = 0; i < blocks; ++i) ASSERT_TRUE(net.mine({}).has_value());
    }
    wire::Hello hello() {
        const auto& tip = *net.chain->tip();
        return {net.network(), tip.height(), tip.work(), tip.id(), {}, {}, {}};
    }
    Sync::Step next_step() { return sync.next_step(peer, hello(), ours, now); }
    /// Returns the question that Sync wants to ask.  Fails if it is of another type.
    template <class Message>
    Message question() {
        const auto step = next_step();
        const auto* message = std::get_if<wire::Message>(&step);
        if (message != nullptr && std::holds_alternative<Message>(*message))
            return std::get<Message>(*message);
        ADD_FAILURE() << "Sync does not ask this question";
        return {};
    }
    bool asks_nothing() { return std::holds_alternative<std::monostate>(next_step()); }
    /// Answers the request.  Adds the complete blocks to our chain, and returns their number.
    std::size_t download_blocks(const wire::GetBlocks& request) {
        EXPECT_FALSE(sync.receive_blocks(peer, answer(request, *net.chain)));
        std::size_t count = 0;
        for (; auto next = sync.take_block(ours); ++count)
            EXPECT_TRUE(ours.add(std::move(next->block), now, net.cache).has_value());
        return count;
    }
    std::size_t download_blocks() { return download_blocks(question<wire::GetBlocks>()); }

    chain::TestNetwork net;
    chain::Chain ours;
    Sync sync;
    base::Time now = net.now;
    const wire::PeerId peer{7};
};

}  // namespace

TEST_F(SyncTest, downloads_blocks_after_headers_have_shown_more_work) {
    grow(40);
    EXPECT_TRUE(asks_nothing());
    sync.consider(peer);
    const auto headers = answer(question<wire::GetHeaders>(), *net.chain);
    EXPECT_TRUE(asks_nothing()) << "one question at a time";
    EXPECT_FALSE(sync.receive_headers(peer, headers, ours, now, net.cache).fault);
    EXPECT_EQ(download_blocks(), wire::kBlocksMax);
    EXPECT_EQ(download_blocks(), 8U);
    EXPECT_TRUE(asks_nothing());
    EXPECT_EQ(ours.tip()->id(), net.chain->tip()->id());
}

TEST_F(SyncTest, does_not_download_the_blocks_of_a_chain_with_less_work) {
    auto branch = ours.tip();
    for (int i = 0; i < 3; ++i)
        branch = *ours.add(net.block_on(branch, {}, "alice", 2), now, net.cache);
    grow(1);
    auto lie = hello();
    lie.work = ours.tip()->work() + 1'000'000;
    sync.consider(peer);
    ASSERT_TRUE(std::holds_alternative<wire::Message>(sync.next_step(peer, lie, ours, now)));
    const wire::Headers light{{net.chain->tip()->content.token.jws.token}, false};
    EXPECT_FALSE(sync.receive_headers(peer, light, ours, now, net.cache).fault);
    EXPECT_TRUE(std::holds_alternative<std::monostate>(sync.next_step(peer, lie, ours, now)));
}

TEST_F(SyncTest, reports_a_header_without_work_as_a_fault_that_no_honest_peer_causes) {
    grow(2);
    sync.consider(peer);
    question<wire::GetHeaders>();
    auto headers = answer(wire::GetHeaders{{ours.tip()->id()}}, *net.chain);
    headers.tokens[1] = net.make_block_token(net.chain->tip()->header(), "founder", false);
    const auto result = sync.receive_headers(peer, headers, ours, now, net.cache);
    ASSERT_TRUE(result.fault);
    EXPECT_EQ(result.fault->why.fault, Fault::no_work);
    EXPECT_FALSE(result.fault->may_be_packet_loss);
    EXPECT_TRUE(asks_nothing());
}

TEST_F(SyncTest, refuses_a_header_with_more_entries_than_a_block_may_have) {
    grow(1);
    auto header = net.chain->tip()->header();
    for (const std::int64_t count : {std::int64_t{4'097}, std::int64_t{1} << 40}) {
        header.entries_count = count;
        sync.consider(peer);
        question<wire::GetHeaders>();
        const auto result = sync.receive_headers(
            peer, {{net.make_block_token(header, "founder")}, false}, ours, now, net.cache);
        ASSERT_TRUE(result.fault);
        EXPECT_EQ(result.fault->why.fault, Fault::block_too_large);
        EXPECT_FALSE(result.fault->may_be_packet_loss);
        EXPECT_TRUE(asks_nothing());
    }
}

TEST_F(SyncTest, refuses_a_block_as_soon_as_it_has_too_many_bytes) {
    grow(1);
    auto header = net.chain->tip()->header();
    header.entries_count = 4'096;
    const auto token = net.make_block_token(header, "founder");
    sync.consider(peer);
    question<wire::GetHeaders>();
    ASSERT_FALSE(sync.receive_headers(peer, {{token}, false}, ours, now, net.cache).fault);
    std::optional<PeerFault> fault;
    int messages = 0;
    for (; !fault && messages < 100; ++messages) {
        const auto request = question<wire::GetBlocks>();
        std::vector<std::string> lines(7, std::string(60'000, 'x'));
        if (request.from == 0) lines.front() = token;
        fault = sync.receive_blocks(peer, {request.ids.front(), request.from, lines});
    }
    ASSERT_TRUE(fault);
    EXPECT_EQ(fault->why.fault, Fault::block_too_large);
    EXPECT_FALSE(fault->may_be_packet_loss);
    EXPECT_EQ(messages, 11) << "the limit is 4 MiB";
    EXPECT_TRUE(asks_nothing());
}

TEST_F(SyncTest, accepts_headers_across_a_planned_change_of_the_parameters) {
    // The tip that we share plans another interval, which changes the difficulty of later blocks.
    const auto changes = base::Json::object({{"half_life_seconds", 10}, {"interval_seconds", 2}});
    const auto from = net.chain->tip()->height().value + 1 + ledger::kNoticeBlocks;
    const auto plan = base::Json::object(
        {{"action", "set_params"}, {"after", ledger::kNoticeBlocks}, {"changes", changes}});
    ASSERT_TRUE(net.mine({net.tx("founder", 5, {plan})}).has_value());
    grow(20);
    for (std::int64_t height = 3; height <= 23; ++height)
        ASSERT_TRUE(
            ours.add(net.chain->tip()->ancestor({height})->content, now, net.cache).has_value());
    grow(60);
    ASSERT_GT(net.chain->tip()->height().value, from + 10);
    ASSERT_NE(net.chain->tip()->header().difficulty, ours.tip()->header().difficulty);
    sync.consider(peer);
    const auto headers = answer(question<wire::GetHeaders>(), *net.chain);
    EXPECT_FALSE(sync.receive_headers(peer, headers, ours, now, net.cache).fault);
    EXPECT_TRUE(std::holds_alternative<wire::Message>(next_step()));
}

TEST_F(SyncTest, assembles_a_block_that_is_larger_than_a_message) {
    std::vector<std::string> entries;
    for (int i = 1; i <= 60; ++i)
        entries.push_back(
            net.tx("bob", i, std::vector<base::Json>(64, note(std::string(100, 'x')))));
    ASSERT_TRUE(net.mine(entries).has_value());
    sync.consider(peer);
    sync.receive_headers(peer, answer(question<wire::GetHeaders>(), *net.chain), ours, now,
                         net.cache);
    EXPECT_EQ(download_blocks(), 0U);
    const auto rest = question<wire::GetBlocks>();
    EXPECT_GT(rest.from, 0);
    ASSERT_EQ(download_blocks(rest), 1U);
    EXPECT_EQ(ours.tip()->content.entries, entries);
    EXPECT_EQ(answer(wire::GetBlocks{rest.ids, 60}, *net.chain).lines, std::vector{entries.back()});
    EXPECT_TRUE(answer(wire::GetBlocks{rest.ids, 61}, *net.chain).lines.empty())
        << "the block has 61 lines";
}

TEST_F(SyncTest, asks_no_more_questions_after_a_block_that_it_did_not_request) {
    grow(2);
    sync.consider(peer);
    sync.receive_headers(peer, answer(question<wire::GetHeaders>(), *net.chain), ours, now,
                         net.cache);
    const auto first = question<wire::GetBlocks>().ids.front();
    const auto& other = net.chain->genesis()->content.token.jws.token;
    const auto fault = sync.receive_blocks(peer, {first, 0, {other}});
    ASSERT_TRUE(fault);
    EXPECT_FALSE(fault->may_be_packet_loss);
    EXPECT_TRUE(asks_nothing());
}

TEST_F(SyncTest, counts_faults_that_packet_loss_could_explain) {
    grow(3);
    EXPECT_TRUE(sync.receive_blocks(peer, {})->may_be_packet_loss);
    EXPECT_TRUE(sync.receive_headers(peer, {}, ours, now, net.cache).fault->may_be_packet_loss);
    sync.consider(peer);
    question<wire::GetHeaders>();
    now.seconds += kAnswerSeconds;
    EXPECT_FALSE(sync.is_late(peer, now));
    now.seconds += 1;
    EXPECT_TRUE(sync.is_late(peer, now));
    sync.stop(peer);
    EXPECT_FALSE(sync.is_late(peer, now));
    EXPECT_TRUE(asks_nothing());
}

TEST_F(SyncTest, downloads_one_file_at_a_time_and_no_more_files_of_a_peer_whose_file_failed) {
    grow(2);
    auto offer = hello();
    offer.files = {{"blocks.txt", {base::sha256("short")}, {0}, {3}},
                   {"blocks.txt", {base::sha256("long")}, {0}, {4}}};
    const wire::PeerId other{8};
    sync.add_peer(other);
    sync.consider(peer);
    sync.consider(other);
    const auto step = sync.next_step(peer, offer, ours, now);
    ASSERT_TRUE(std::holds_alternative<wire::FileOffer>(step));
    EXPECT_EQ(std::get<wire::FileOffer>(step), offer.files[1]);
    EXPECT_TRUE(std::holds_alternative<std::monostate>(sync.next_step(other, offer, ours, now)));
    EXPECT_EQ(sync.end_file(true).offer(), offer.files[1]);
    EXPECT_FALSE(sync.is_downloading_file());
    EXPECT_EQ(sync.take_due_peers(), (std::vector{other, peer})) << "it is asked last";
    sync.consider(peer);
    EXPECT_TRUE(std::holds_alternative<wire::Message>(sync.next_step(peer, offer, ours, now)));
}

TEST_F(SyncTest, a_file_counts_as_catching_up_only_when_its_blocks_are_read) {
    grow(2);
    auto offer = hello();
    offer.files = {{"blocks.txt", {base::sha256("slow")}, {0}, {4}}};
    sync.consider(peer);
    ASSERT_TRUE(std::holds_alternative<wire::FileOffer>(sync.next_step(peer, offer, ours, now)));
    sync.file()->bytes_arrived(kStallBytes, now);
    sync.tip_advanced(peer, now);
    EXPECT_FALSE(sync.is_catching_up(now)) << "the block came in a message";
    sync.file()->block_read(now);
    EXPECT_TRUE(sync.is_catching_up(now));
}

TEST_F(SyncTest, catches_up_only_while_blocks_of_a_better_chain_arrive) {
    grow(40);
    EXPECT_FALSE(sync.is_catching_up(now));
    sync.consider(peer);
    sync.receive_headers(peer, answer(question<wire::GetHeaders>(), *net.chain), ours, now,
                         net.cache);
    EXPECT_FALSE(sync.is_catching_up(now)) << "headers alone do not count";
    download_blocks();
    sync.tip_advanced(peer, now);
    EXPECT_TRUE(sync.is_catching_up(now));
    EXPECT_FALSE(sync.is_catching_up({now.seconds + kCatchUpSeconds}));
    sync.remove_peer(peer);
    EXPECT_FALSE(sync.is_catching_up(now));
}

}  // namespace engine
