// SPDX-License-Identifier: Apache-2.0
// Transactions, blocks and chains in networks of several nodes.  Other engine_*_test.cpp files test
// files, downloads, mining and witnesses, and messages_test.cpp tests what peers send.
#include "engine/engine.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

using chain::note;

TEST(Engine, without_a_wallet_refuses_private_values) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    const auto effects =
        nodes.handle(node, TokenSubmitted{1,
                                          net.tx("bob", 1, {chain::note("x")}),
                                          {contract::make_disclosure("0123456789abcdef", "Zoë")}});
    EXPECT_EQ(std::get<base::Refusal>(find_effect<Reply>(effects)->answer).fault,
              Fault::no_private_store);
    EXPECT_EQ(nodes.view(node).pending_count, 0U);
}

TEST(Engine, a_transaction_submitted_to_one_node_is_mined_by_another_and_reaches_all) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto miner = nodes.add_node("founder");
    const auto sender = nodes.add_node();
    const auto reader = nodes.add_node();
    nodes.connect(miner, sender);
    nodes.connect(miner, reader);
    nodes.run_until_idle();
    const auto effects = nodes.handle(sender, TokenSubmitted{7, net.tx("bob", 1, {note("hello")})});
    const auto* reply = find_effect<Reply>(effects);
    ASSERT_NE(reply, nullptr);
    EXPECT_TRUE(std::holds_alternative<Acceptance>(reply->answer));
    EXPECT_LT(position_of<PublishView>(effects), position_of<Reply>(effects));
    nodes.run_until_idle();
    for (const auto node : {miner, sender, reader}) {
        EXPECT_EQ(nodes.view(node).tip->height().value, 3);
        EXPECT_EQ(nodes.view(node).tip->state.get({"notes", "k"}), "\"hello\"");
        EXPECT_EQ(nodes.view(node).pending_count, 0U);
    }
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
}

TEST(Engine, stores_a_block_before_any_peer_hears_of_it) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto miner = nodes.add_node("founder");
    nodes.connect(miner, nodes.add_node());
    nodes.run_until_idle();
    const auto block = net.block_on(net.chain->tip(), {net.tx("bob", 1, {note("x")})});
    const auto effects = nodes.handle(miner, BlockMined{block});
    ASSERT_TRUE(has_effect<StoreBlock>(effects));
    ASSERT_TRUE(has_effect<SendMessage>(effects));
    EXPECT_LT(position_of<StoreBlock>(effects), position_of<SendMessage>(effects));
}

TEST(Engine, a_fast_miner_does_not_date_blocks_in_the_future) {
    TestNetwork net;
    EngineNetwork nodes{net};
    nodes.alone = true;
    const auto miner = nodes.add_node("founder");
    for (int seq = 1; seq <= 5; ++seq) {
        nodes.handle(miner, TokenSubmitted{1, net.tx("bob", seq, {note(std::to_string(seq))})});
        for (int attempt = 0; attempt < 3; ++attempt) nodes.mine_block(miner);
        EXPECT_LE(nodes.view(miner).tip->header().iat, nodes.now);
    }
    nodes.run_seconds(2);
    EXPECT_EQ(nodes.view(miner).tip->state.get({"notes", "k"}), "\"5\"");
    EXPECT_LE(nodes.view(miner).tip->header().iat, nodes.now);
}

TEST(Engine, a_new_node_downloads_blocks_that_are_larger_than_a_message) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto old_node = nodes.add_node();
    std::int64_t seq = 0;
    for (int i = 0; i < 300; ++i) {
        std::vector<std::string> entries;
        // The first three blocks have 60 transactions with 64 actions each.
        for (int n = 0; i < 3 && n < 60; ++n)
            entries.push_back(
                net.tx("bob", ++seq, std::vector<base::Json>(64, note(std::string(100, 'x')))));
        ASSERT_TRUE(net.mine(entries).has_value());
        nodes.now = net.chain->tip()->header().iat;
        nodes.handle(old_node, BlockRestored{net.chain->tip()->content});
    }
    EXPECT_GT(chain::block_text(net.chain->tip()->ancestor({3})->content).size(),
              wire::kMessageBytesMax);
    const auto new_node = nodes.add_node();
    nodes.connect(old_node, new_node);
    nodes.run_until_idle();
    EXPECT_EQ(nodes.view(new_node).tip->id(), net.chain->tip()->id());
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
}

TEST(Engine, transactions_of_reverted_blocks_are_mined_again_after_a_partition) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto left = nodes.add_node("founder");
    const auto right = nodes.add_node("alice");
    nodes.connect(left, right);
    nodes.run_until_idle();
    nodes.disconnect(left, right);
    // The left node mines one block with a transaction, the right one two empty blocks.
    const auto transaction = net.tx("bob", 1, {note("left")});
    nodes.handle(left, BlockMined{net.block_on(net.chain->tip(), {transaction})});
    for (int i = 0; i < 2; ++i) {
        ASSERT_TRUE(net.mine({}, "alice").has_value());
        nodes.handle(right, BlockMined{net.chain->tip()->content});
    }
    EXPECT_NE(nodes.view(left).tip->id(), nodes.view(right).tip->id());
    nodes.connect(left, right);
    nodes.run_until_idle(false);
    EXPECT_EQ(nodes.view(left).tip->id(), net.chain->tip()->id());
    EXPECT_EQ(nodes.view(left).pending_count, 1U);
    nodes.handle(left, Tick{});
    nodes.run_until_idle();
    for (const auto node : {left, right})
        EXPECT_EQ(nodes.view(node).tip->state.get({"notes", "k"}), "\"left\"");
}

TEST(Engine, does_not_report_a_peer_height_that_no_chain_can_have) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    auto hello = weak_hello(net);
    hello.height = {10};
    nodes.connect_peer(node, {99}, hello);
    EXPECT_EQ(nodes.view(node).best_peer_height.value, 10);
    hello.height = {std::numeric_limits<std::int64_t>::max()};
    nodes.receive(node, {99}, hello);
    EXPECT_LT(nodes.view(node).best_peer_height.value, 200);
}

TEST(Engine, exports_only_blocks_that_it_has) {
    TestNetwork net;
    EngineNetwork nodes{net};
    const auto node = nodes.add_node();
    EXPECT_TRUE(has_effect<ShareFile>(nodes.handle(node, ExportRequested{1, {0}, {2}})));
    for (const auto& [from, to] : {std::pair{0, 3}, std::pair{2, 1}, std::pair{-1, 1}}) {
        const auto effects = nodes.handle(node, ExportRequested{1, {from}, {to}});
        EXPECT_FALSE(has_effect<ShareFile>(effects));
        ASSERT_TRUE(has_effect<Reply>(effects));
        EXPECT_TRUE(std::holds_alternative<base::Refusal>(find_effect<Reply>(effects)->answer));
    }
}

}  // namespace engine
