// SPDX-License-Identifier: Apache-2.0
// How new transactions and blocks travel, also with malicious miners and peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

using chain::note;
using Messages = std::vector<wire::Message>;

namespace {

constexpr wire::PeerId kAnnouncer{91};
constexpr wire::PeerId kNext{92};
constexpr wire::PeerId kOld{93};  // it does not know `new_block`

std::vector<base::EntryId> entry_ids(const std::vector<std::string>& tokens) {
    std::vector<base::EntryId> ids;
    for (const auto& token : tokens) ids.push_back({base::sha256(token)});
    return ids;
}
wire::NewBlock new_block(const chain::Block& block) {
    return {block.token.jws.token, entry_ids(block.entries)};
}
wire::Head head(const chain::Block& block) {
    return {block.token.jws.token, entry_ids(block.entries)};
}
Messages sent_to(wire::PeerId peer, const Effects& effects) {
    Messages messages;
    for (const auto& effect : effects)
        if (const auto* sent = std::get_if<SendMessage>(&effect); sent && sent->peer == peer)
            messages.push_back(*wire::decode(sent->bytes));
    return messages;
}

/// A node with three peers that have the same tip.
struct Gossip : testing::Test {
    Gossip() {
        for (const auto peer : {kAnnouncer, kNext, kOld}) connect(peer);
    }
    void connect(wire::PeerId peer) {
        nodes.handle(node, PeerUp{peer, base::sha256(std::to_string(peer.value)), peer != kOld});
        nodes.receive(node, peer, hello_of(net));
    }
    Effects receive(wire::Message message) {
        return nodes.receive(node, kAnnouncer, std::move(message));
    }
    Effects submit(std::int64_t seq) { return nodes.handle(node, TokenSubmitted{1, tx(seq)}); }
    std::string tx(std::int64_t seq) { return net.tx("bob", seq, {note("x")}); }
    /// Only the execution shows that this block is invalid.
    chain::Block invalid_block(const std::vector<std::string>& junk) {
        auto header = net.block_on(net.chain->tip(), {}).token.header;
        header.entries_count = std::ssize(junk);
        header.entries_root = chain::merkle_root(junk);
        return net.make_block(header, junk, "founder");
    }
    Effects receive_whole(const chain::Block& block) {
        receive(new_block(block));
        return receive(wire::NewBlockEntries{block.entries});
    }

    TestNetwork net;
    EngineNetwork nodes{net};
    std::size_t node = nodes.add_node();
    const std::vector<Fault>& disconnects = nodes.observed.disconnect_reasons;
};

}  // namespace

TEST_F(Gossip, pushes_the_first_transaction_at_once_and_later_ones_together) {
    nodes.node(node).batch_ms = kGossipIntervalMs;
    EXPECT_EQ(sent_to(kOld, submit(1)), Messages{wire::Entries{{tx(1)}}});
    EXPECT_FALSE(has_effect<SendMessage>(submit(2)));
    EXPECT_FALSE(has_effect<SendMessage>(submit(3)));
    EXPECT_FALSE(has_effect<SendMessage>(receive(wire::Entries{{tx(4)}})));
    nodes.now.seconds += 1;
    const auto effects = nodes.handle(node, Tick{});
    const wire::Entries pushed{{tx(2), tx(3)}};
    EXPECT_EQ(sent_to(kAnnouncer, effects), Messages{pushed});
    EXPECT_EQ(sent_to(kNext, effects), (Messages{pushed, wire::Inv{entry_ids({tx(4)})}}));
    submit(5);
    const auto block = net.block_on(net.chain->tip(), {tx(1), tx(2), tx(3), tx(4), tx(5)});
    EXPECT_EQ(sent_to(kNext, nodes.handle(node, BlockMined{block})),
              (Messages{wire::Entries{{tx(5)}}, head(block)}));
}

TEST_F(Gossip, only_announces_a_transaction_to_a_peer_with_another_tip_and_to_many_strangers) {
    receive(weak_hello(net));
    for (std::uint64_t peer = 100; peer <= 110; ++peer) connect({peer});
    const auto effects = submit(1);
    EXPECT_EQ(std::ranges::count(sent_messages(effects), wire::Message{wire::Entries{{tx(1)}}}),
              wire::kPushedStrangers);
    for (const auto peer : {kAnnouncer, wire::PeerId{110}})
        EXPECT_EQ(sent_to(peer, effects), Messages{wire::Inv{entry_ids({tx(1)})}});
}

TEST_F(Gossip, keeps_a_transaction_until_a_peer_or_a_block_brings_the_one_before_it) {
    EXPECT_FALSE(has_effect<SendMessage>(receive(wire::Entries{{tx(5), tx(3), tx(2)}})));
    EXPECT_EQ(sent_to(kOld, nodes.receive(node, kNext, wire::Entries{{tx(1)}})),
              Messages{wire::Inv{entry_ids({tx(1), tx(2), tx(3)})}});
    receive_whole(net.block_on(net.chain->tip(), {tx(1), tx(2), tx(3), tx(4)}));
    EXPECT_EQ(nodes.view(node).tip->height().value, 3);
    EXPECT_EQ(nodes.view(node).pending_count, 1U);
}

TEST_F(Gossip, takes_the_transactions_after_a_failing_one_only_when_a_block_has_that) {
    const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
    const auto failing = net.tx("bob", 1, {deny});
    receive(wire::Entries{{tx(2), failing}});
    receive(wire::Entries{{tx(2)}});
    EXPECT_EQ(nodes.view(node).pending_count, 1U);
    receive_whole(net.block_on(net.chain->tip(), {failing}));
    EXPECT_EQ(nodes.view(node).pending_count, 0U);
    receive(wire::Entries{{tx(3), tx(2)}});
    EXPECT_EQ(nodes.view(node).pending_count, 2U);
}

TEST_F(Gossip, does_not_apply_an_early_transaction_of_a_peer_on_another_branch) {
    auto hello = weak_hello(net);
    hello.head = {base::sha256("a block of another branch")};
    nodes.connect_peer(node, {77}, hello);
    nodes.receive(node, {77}, wire::Entries{{tx(2)}});
    EXPECT_THAT(sent_to({77}, receive(wire::Entries{{tx(1)}})),
                testing::Contains(wire::Message{wire::Get{entry_ids({tx(2)})}}));
    EXPECT_EQ(nodes.view(node).pending_count, 1U);
    nodes.receive(node, {77}, wire::Entries{{tx(4)}});
    receive(wire::Entries{{tx(4), tx(3), tx(2)}});
    EXPECT_EQ(nodes.view(node).pending_count, 4U);
}

TEST(EarlyTransactions, keeps_the_lowest_seq_of_a_wallet_whose_share_is_full) {
    const TestNetwork net;
    const auto& tip = *net.chain->tip();
    EarlyTransactions early;
    for (const auto seq : {3, 2, 4})
        early.add({}, seq,
                  {std::string(early.kWalletBytesMax, 'x'), {}, {}, tip.height(), tip.id()}, tip,
                  {});
    EXPECT_TRUE(early.take({}, 2, tip, {}));
    EXPECT_TRUE(early.wallets().empty());
}

TEST(EarlyTransactions, limits_the_bytes_of_each_wallet_and_of_all_until_they_expire) {
    const TestNetwork net;
    const auto& tip = *net.chain->tip();
    EarlyTransactions early;
    const EarlyTransactions::Transaction large{
        std::string(early.kWalletBytesMax, 'x'), {}, {}, tip.height(), tip.id()};
    const auto wallet = [](int number) {
        return base::WalletId{base::sha256(std::to_string(number))};
    };
    for (int i = 0; i < 40; ++i)
        for (const auto seq : {2, 3}) early.add(wallet(i), seq, large, tip, {});
    EXPECT_EQ(early.wallets().size(), early.kBytesMax / early.kWalletBytesMax);
    early.expire({early.kKeepSeconds + 1});
    EXPECT_FALSE(early.take(wallet(0), 2, tip, {}));
    early.add(wallet(39), 2, large, tip, {});
    EXPECT_TRUE(early.take(wallet(39), 2, tip, {}));
}

TEST_F(Gossip,
       forwards_a_block_with_the_entries_that_it_lacked_and_announces_it_when_it_is_stored) {
    submit(1);
    const auto block = net.block_on(net.chain->tip(), {tx(1), tx(2)});
    EXPECT_FALSE(has_effect<SendMessage>(receive(new_block(block))));
    EXPECT_EQ(sent_messages(receive(head(block))), Messages{wire::Get{entry_ids({tx(2)})}});
    auto effects = receive(wire::Entries{{tx(2)}});
    EXPECT_EQ(sent_to(kOld, effects), Messages{head(block)});
    EXPECT_EQ(sent_to(kNext, effects).back(), wire::Message{head(block)});
    effects.resize(position_of<StoreBlock>(effects));
    EXPECT_EQ(sent_messages(effects), (Messages{new_block(block), wire::NewBlockEntries{{tx(2)}}}));
}

// Threat: invalid-forwarded-blocks
TEST_F(Gossip, an_invalid_block_does_not_make_honest_nodes_disconnect_each_other) {
    const auto middle = nodes.add_node();
    const auto last = nodes.add_node();
    nodes.connect(node, middle);
    nodes.connect(middle, last);
    nodes.run_until_idle();
    // These entries need two messages.
    std::vector<std::string> junk;
    for (std::size_t i = 0; i < wire::kIdsMax; ++i)
        junk.push_back(std::to_string(i) + std::string(200, 'x'));
    EXPECT_EQ(sent_to(kOld, receive_whole(invalid_block(junk))), Messages{});
    nodes.run_until_idle();
    ASSERT_TRUE(nodes.view(last).last_refusal);
    EXPECT_TRUE(disconnects.empty());
    receive(head(net.block_on(net.chain->tip(), {})));
    nodes.run_until_idle();
    EXPECT_EQ(nodes.view(last).tip->height().value, 3);
}

// Threat: invalid-forwarded-blocks
TEST_F(Gossip,
       forwards_one_invalid_block_of_a_miner_per_hour_and_blames_a_peer_that_calls_one_valid) {
    EXPECT_TRUE(has_effect<SendMessage>(receive_whole(invalid_block({"first"}))));
    const auto second = invalid_block({"second"});
    EXPECT_FALSE(has_effect<SendMessage>(receive_whole(second)));
    EXPECT_TRUE(disconnects.empty());
    EXPECT_FALSE(has_effect<SendMessage>(receive(head(second))));
    EXPECT_EQ(disconnects, std::vector{Fault::token_parts}) << "it was not executed before";
    nodes.now.seconds += FailedMiners::kKeepSeconds + 1;
    nodes.handle(node, Tick{});
    connect(kAnnouncer);
    EXPECT_TRUE(has_effect<SendMessage>(receive_whole(invalid_block({"third"}))));
}

// Threat: invalid-forwarded-blocks
TEST(FailedMiners, recognises_a_miner_that_has_replaced_its_key) {
    TestNetwork net;
    FailedMiners failed;
    EXPECT_TRUE(failed.add(net.chain->tip()->state, net.key("alice").id(), net.now));
    const auto block = net.mine({net.tx("alice", 1, {net.set_key("alice", "carol")})});
    EXPECT_TRUE(failed.contains((*block)->state, net.key("carol").id()));
    EXPECT_FALSE(failed.contains((*block)->state, net.key("founder").id()));
}

// Threat: invalid-forwarded-blocks
TEST_F(Gossip, blames_the_sender_of_a_new_block_for_what_it_could_check) {
    const auto valid = net.block_on(net.chain->tip(), {tx(1)});
    const auto& header = valid.token.header;
    for (const auto& block :
         {net.make_block(header, {tx(1)}, "founder", false), net.make_block(header, {tx(1)}, "bob"),
          chain::Block{valid.token, {tx(2)}}}) {
        EXPECT_FALSE(has_effect<SendMessage>(receive_whole(block)));
        connect(kAnnouncer);
    }
    EXPECT_EQ(disconnects,
              (std::vector{Fault::no_work, Fault::not_a_miner, Fault::wrong_entries_root}));
    EXPECT_EQ(sent_to(kNext, receive_whole(valid)).at(0), wire::Message{new_block(valid)});
}

TEST_F(Gossip, executes_a_block_of_another_branch_only_after_head) {
    receive(head(net.block_on(net.chain->tip(), {})));
    const auto other = net.block_on(net.chain->tip(), {tx(1)}, "alice");
    EXPECT_FALSE(has_effect<StoreBlock>(receive_whole(other)));
    EXPECT_TRUE(has_effect<StoreBlock>(receive(wire::Head{other.token.jws.token, {}})));
}

}  // namespace engine
