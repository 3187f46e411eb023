// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/gate.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "engine/engine_fixture.hpp"
#include "engine/peers/answers.hpp"

namespace engine {
namespace {

/// One node of a closed network.  The test sends the messages of its peers.
struct GateTest : testing::Test {
    GateTest() {
        ledger::Params params;
        params.interval_seconds = 1;
        const chain::GenesisOptions options{
            "test", "founder", net.key("founder"), params, 256, {chain::kStart}, {}, 2, true};
        net.chain = testnet::create_network(
            options, net.signer("founder"),
            {TestNetwork::note_payload(1, false), TestNetwork::note_payload(1, true)},
            {{&net.signer("alice"), "alice", {"miner"}}, {&net.signer("bob"), "bob", {}}},
            net.cache);
        nodes.add_node();
    }

    /// Returns what the node sends to this peer.
    static std::vector<wire::Message> sent_to(wire::PeerId peer, Effects effects) {
        std::erase_if(effects, [&](const Effect& effect) {
            const auto* sent = std::get_if<SendMessage>(&effect);
            return sent == nullptr || sent->peer != peer;
        });
        return sent_messages(effects);
    }
    Effects receive(wire::PeerId from, wire::Message message) {
        return nodes.receive(0, from, std::move(message));
    }
    /// Returns the answer to `identity`.
    std::vector<wire::Message> connect(wire::PeerId peer, const std::string& wallet,
                                       const wire::Hello& hello) {
        const auto tls_key = base::sha256(wallet);
        EXPECT_TRUE(sent_to(peer, nodes.handle(0, PeerUp{peer, tls_key, true})).empty());
        const auto token = LinkSigner{net.signer(wallet), net.network(), tls_key}.renew(nodes.now);
        auto answer = sent_to(peer, receive(peer, wire::Identity{token.value()}));
        receive(peer, hello);
        return answer;
    }
    /// Mines a block, and lets the peer announce it.
    Effects announce(wire::PeerId from, const std::string& transaction) {
        const auto block = net.mine({transaction}).value();
        auto effects = receive(from, announcement_of(*block));
        std::ranges::move(receive(from, wire::Entries{{transaction}}), std::back_inserter(effects));
        EXPECT_EQ(nodes.view(0).tip->id(), block->id());
        return effects;
    }
    std::string revoke_bob() {
        return net.tx("founder", 5,
                      {base::Json::object({{"action", "revoke_wallet"},
                                           {"wallet", base::text(net.key("bob").id())}})});
    }
    [[nodiscard]] std::vector<wire::Message> only_blank() const {
        return {blank_hello(net.network())};
    }

    TestNetwork net;
    EngineNetwork nodes{net};
    const wire::PeerId alice{1};
    const wire::PeerId bob{2};
    const wire::PeerId stranger{3};
};

}  // namespace

// Threat: closed-gossip
TEST_F(GateTest, a_stranger_gets_a_blank_hello_and_no_answer) {
    EXPECT_EQ(connect(stranger, "carol", blank_hello(net.network())), only_blank());
    EXPECT_EQ(std::get<wire::Hello>(connect(alice, "alice", hello_of(net)).at(0)).height.value, 2);
    const auto tip = net.chain->tip();
    for (const wire::Message& question : std::vector<wire::Message>{
             wire::GetHeaders{{net.network()}}, wire::GetBlocks{{tip->id()}},
             wire::Get{{tip->receipts.front().id}}, wire::GetSnapshot{},
             wire::HistoryMessage{wire::GetOldIds{{1}, {2}}}, wire::Inv{{{base::sha256("new")}}}}) {
        EXPECT_TRUE(sent_to(stranger, receive(stranger, question)).empty());
        EXPECT_FALSE(sent_to(alice, receive(alice, question)).empty());
    }
    EXPECT_TRUE(sent_to(stranger, announce(alice, net.tx("bob", 1, {chain::note("a")}))).empty());
}

// Threat: closed-revoked
TEST_F(GateTest, the_block_that_revokes_a_wallet_does_not_reach_it_and_it_is_not_asked) {
    connect(alice, "alice", hello_of(net));
    connect(bob, "bob", hello_of(net));
    auto messages = sent_to(bob, announce(alice, revoke_bob()));
    // Until the block, it is a member, and hears of the pending transaction.
    std::erase_if(messages,
                  [](const auto& message) { return std::holds_alternative<wire::Inv>(message); });
    EXPECT_EQ(messages, only_blank());
    auto claim = hello_of(net);
    claim.head = {base::sha256("later")};
    EXPECT_TRUE(sent_to(bob, receive(bob, claim)).empty());
}

TEST_F(GateTest, a_replaced_key_gets_the_block_that_replaces_it_and_soon_nothing) {
    connect(alice, "alice", hello_of(net));
    connect(bob, "bob", hello_of(net));
    const auto messages =
        sent_to(bob, announce(alice, net.tx("bob", 1, {net.set_key("bob", "carol")})));
    EXPECT_EQ(messages.back(), wire::Message{announcement_of(*net.chain->tip())});
    EXPECT_EQ(connect(stranger, "bob", blank_hello(net.network())), only_blank());
    nodes.now.seconds += PeerWallets::kReplacedKeySeconds;
    EXPECT_EQ(sent_to(bob, nodes.handle(0, Tick{})), only_blank());
}

TEST_F(GateTest, a_node_catches_up_from_a_wallet_that_it_does_not_know_yet) {
    ASSERT_TRUE(net.mine({net.tx(
        "founder", 5, {ledger::register_wallet_action(net.wallet_token("carol", true), {})})}));
    connect(stranger, "carol", blank_hello(net.network()));
    const auto question =
        std::get<wire::GetHeaders>(sent_to(stranger, receive(stranger, hello_of(net))).at(0));
    for (const std::int64_t height : {1, 2})
        EXPECT_EQ(std::ranges::count(question.locator, net.chain->tip()->id_at({height})), 0);
    Work work;
    const auto resolved = resolve_locator(question, *net.chain, work);
    EXPECT_EQ(resolved.locator, std::vector{net.chain->tip()->id_at({2})});
    const auto blocks = std::get<wire::GetBlocks>(
        sent_to(stranger, receive(stranger, answer(resolved, *net.chain))).at(0));
    const auto last = sent_to(stranger, receive(stranger, answer(blocks, *net.chain)));
    EXPECT_EQ(std::get<wire::Hello>(last.back()).height.value, 3);
}

TEST_F(GateTest, a_stranger_that_does_not_answer_stays_connected) {
    connect(stranger, "carol", blank_hello(net.network()));
    for (int question = 0; question <= kFaultsMax; ++question) {
        EXPECT_FALSE(sent_to(stranger, receive(stranger, hello_of(net))).empty());
        nodes.now.seconds += kAnswerSeconds + 1;
        EXPECT_FALSE(has_effect<Disconnect>(nodes.handle(0, Tick{})));
    }
}

TEST_F(GateTest, a_node_that_is_behind_holds_transactions_for_a_few_seconds) {
    connect(bob, "bob", hello_of(net));
    auto ahead = hello_of(net);
    ahead.height = {9};
    connect(alice, "alice", ahead);
    const auto token = net.tx("bob", 1, {chain::note("a")});
    EXPECT_TRUE(sent_to(bob, nodes.handle(0, TokenSubmitted{1, token})).empty());
    nodes.now.seconds += NewerChains::kWaitSeconds + 1;
    EXPECT_EQ(sent_to(bob, nodes.handle(0, Tick{})),
              std::vector<wire::Message>{wire::Entries{{token}}});
}

TEST_F(GateTest, the_founder_does_not_mine_without_blocks_1_and_2) {
    wire::MemoryNetwork swarm;
    const bool mines_empty_blocks = true;
    TestNode node{net,           swarm,
                  "new",         {.miner = "founder", .alone = true},
                  nodes.now,     mines_empty_blocks,
                  nodes.observed};
    const auto mines_when_idle = [&] {
        node.handle(Tick{});
        nodes.now.seconds += kIdleSeconds;
        node.handle(Tick{});
        return node.draft.has_value();
    };
    EXPECT_FALSE(mines_when_idle());
    node.handle(BlockRestored{net.chain->tip()->parent->content});
    EXPECT_FALSE(mines_when_idle());
    node.handle(BlockRestored{net.chain->tip()->content});
    EXPECT_TRUE(mines_when_idle());
}

}  // namespace engine
