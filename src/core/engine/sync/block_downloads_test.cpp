// SPDX-License-Identifier: Apache-2.0
// How a node that is behind divides its downloads among several peers.
#include "engine/engine_fixture.hpp"
#include "engine/peers/answers.hpp"

namespace engine {

namespace {

/// A node with blocks 0 to 2, and peers whose messages the test sends.
struct SeveralPeers : testing::Test {
    SeveralPeers() {
        for (int i = 0; i < 100; ++i)
            EXPECT_TRUE(net.mine({net.tx("bob", i + 1, {chain::note("x")})}));
        nodes.now = net.now;
    }
    void handle(Event event) {
        for (const auto& effect : nodes.handle(node, std::move(event))) {
            const auto* sent = std::get_if<SendMessage>(&effect);
            if (sent == nullptr) continue;
            const auto message = *wire::decode(sent->bytes);
            if (const auto* headers = std::get_if<wire::GetHeaders>(&message))
                answers[sent->peer.value] = answer(*headers, *net.chain);
            if (const auto* blocks = std::get_if<wire::GetBlocks>(&message))
                answers[sent->peer.value] = answer(*blocks, *net.chain);
        }
    }
    void connect(std::uint64_t peer, const char* wallet = nullptr) {
        handle(PeerUp{{peer}});
        if (wallet != nullptr)
            handle(
                PeerMessage{{peer},
                            wire::Identity{*LinkSigner{net.signer(wallet), net.network(), {}}.renew(
                                nodes.now)}});
        handle(PeerMessage{{peer}, hello_of(net)});
    }
    void answer_once(std::uint64_t peer) {
        ASSERT_TRUE(answers.contains(peer));
        handle(PeerMessage{{peer}, std::move(answers.extract(peer).mapped())});
    }
    void answer_all(std::uint64_t peer) {
        while (answers.contains(peer)) answer_once(peer);
    }
    void wait(std::int64_t seconds) {
        nodes.now.seconds += seconds;
        handle(Tick{});
    }
    bool is_in_sync() { return nodes.view(node).tip->id() == net.chain->tip()->id(); }

    TestNetwork net;
    EngineNetwork nodes{net};
    std::size_t node = nodes.add_node();
    std::map<std::uint64_t, wire::Message> answers;  // to the open questions, by peer
};

}  // namespace

TEST_F(SeveralPeers, a_new_node_receives_no_more_from_five_peers_than_from_one) {
    for (int i = 0; i < 200; ++i) ASSERT_TRUE(net.mine({}));
    const auto with_five = nodes.add_node();
    for (int i = 0; i < 5; ++i) {
        const auto peer = nodes.add_node();
        nodes.restore_blocks(peer, 3);
        nodes.connect(peer, with_five);
        if (i == 0) nodes.connect(peer, node);
    }
    nodes.run_until_idle();
    EXPECT_EQ(nodes.view(with_five).tip->id(), net.chain->tip()->id());
    EXPECT_LT(nodes.node(with_five).received_bytes, nodes.node(node).received_bytes * 101 / 100);
    EXPECT_TRUE(nodes.observed.disconnect_reasons.empty());
}

// Threat: withheld-data
TEST_F(SeveralPeers, another_peer_sends_the_blocks_that_one_withholds) {
    connect(1);
    connect(2);
    answer_once(1);
    answer_all(2);
    EXPECT_FALSE(is_in_sync());
    wait(kSlowSeconds + 1);
    answer_all(2);
    EXPECT_TRUE(is_in_sync());
}

// Threat: withheld-data
TEST_F(SeveralPeers, a_member_never_waits_for_a_stranger) {
    connect(1);
    answer_once(1);
    connect(2, "alice");
    answer_all(2);
    EXPECT_TRUE(is_in_sync());
}

TEST_F(SeveralPeers, a_peer_that_sends_no_headers_cannot_stay_the_leader) {
    connect(1);
    connect(2);
    handle(PeerMessage{{1}, hello_of(net)});
    handle(PeerMessage{{1}, wire::Headers{}});
    answer_all(2);
    EXPECT_TRUE(is_in_sync());
}

TEST_F(SeveralPeers, many_false_offers_delay_the_blocks_only_once) {
    auto lie = hello_of(net);
    lie.height = {3};
    for (std::uint64_t peer = 1; peer <= 8; ++peer) {
        lie.files = {{"blocks.txt", {base::sha256(std::to_string(peer))}, {0}, {1'000}}};
        nodes.connect_peer(node, {peer}, lie);
    }
    connect(9);
    wait(kMetadataSeconds + 1);
    answer_all(9);
    EXPECT_TRUE(is_in_sync());
}

TEST_F(SeveralPeers, only_the_peer_that_sent_false_entries_is_disconnected) {
    connect(1);
    connect(2);
    answer_once(1);
    std::get<wire::Blocks>(answers.at(2)).lines.at(1) = "a.b.c";
    answer_all(2);
    answer_all(1);
    EXPECT_TRUE(is_in_sync());
    EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{Fault::wrong_entries_root});
}

TEST_F(SeveralPeers, an_answer_may_take_long_while_its_bytes_arrive) {
    connect(1);
    connect(2);
    for (std::int64_t second = 1; second <= 3 * kAnswerSeconds; ++second) {
        handle(wire::MessageProgress{{1}, second * kSlowBytesPerSecond});
        wait(1);
    }
    EXPECT_FALSE(answers.contains(2));
    handle(PeerDown{{2}});
    answer_all(1);
    EXPECT_TRUE(is_in_sync());
}

TEST_F(SeveralPeers, a_block_that_is_announced_during_a_download_is_fetched_directly_after_it) {
    connect(1);
    answer_once(1);
    handle(PeerMessage{{1}, announcement_of(**net.mine({}))});
    answer_all(1);
    EXPECT_TRUE(is_in_sync());
}

TEST_F(SeveralPeers, strangers_cannot_fill_the_memory_with_blocks_that_they_never_complete) {
    auto header = net.chain->tip()->ancestor({3})->header();
    header.entries_count = 4'096;
    const auto token = net.make_block_token(header, "founder");
    wire::Head head{token, {}};
    for (int i = 0; i < 4'096; ++i) head.entries.push_back({base::sha256(std::to_string(i))});
    for (std::uint64_t peer = 1; peer <= 60; ++peer) {
        auto hello = hello_of(net);
        hello.height = {3};
        nodes.connect_peer(node, {peer}, hello);
        handle(PeerMessage{{peer}, wire::Headers{{token}, false}});
        for (std::int64_t from = 0; from < 60; from += 3) {
            std::vector<std::string> lines(3, std::string(60'000, 'x'));
            if (from == 0) lines.front() = token;
            if (answers.erase(peer) > 0)
                handle(PeerMessage{{peer}, wire::Blocks{{base::sha256(token)}, from, lines}});
        }
    }
    const auto of_sync = nodes.node(node).download_bytes();
    for (std::uint64_t peer = 1; peer <= 60; ++peer) handle(PeerMessage{{peer}, head});
    EXPECT_LT(of_sync, 24 << 20);
    EXPECT_LT(nodes.node(node).download_bytes() - of_sync, 17 << 20);
    EXPECT_GT(of_sync, 16 << 20);
}

TEST_F(SeveralPeers, headers_with_work_but_without_the_signature_of_a_miner_are_refused) {
    connect(1);
    const auto forged = net.make_block_token(net.chain->tip()->ancestor({3})->header(), "carol");
    handle(PeerMessage{{1}, wire::Headers{{forged}, false}});
    EXPECT_EQ(nodes.observed.disconnect_reasons, std::vector{Fault::not_a_miner});
}

}  // namespace engine
