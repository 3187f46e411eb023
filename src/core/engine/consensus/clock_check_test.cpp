// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/clock_check.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

base::KeyId miner(const std::string& name) { return {base::sha256(name)}; }

struct ClockCheckTest : testing::Test {
    ClockCheckTest() { clock.begin_step(now); }
    /// Five seconds later, a block arrives whose time differs from our clock by `seconds_off`.
    void add_block(const std::string& name, std::int64_t seconds_off) {
        wait(5);
        clock.add(miner(name), {now.seconds + seconds_off}, {});
    }
    void wait(std::int64_t seconds) {
        for (; seconds > 0; seconds -= 30) {
            now.seconds += std::min<std::int64_t>(seconds, 30);
            clock.begin_step(now);
        }
    }

    ClockCheck clock;
    base::Time now{chain::kStart + 100'000};
};

}  // namespace

TEST_F(ClockCheckTest, reports_an_error_only_if_the_last_three_blocks_and_all_miners_agree) {
    add_block("a", -3'600);
    add_block("b", -3'650);
    EXPECT_EQ(clock.error(), 0);
    add_block("a", -3'610);
    EXPECT_EQ(clock.error(), 3'598) << "the smallest difference, minus the block interval";
    add_block("a", -3);
    EXPECT_EQ(clock.error(), 0);
    for (int i = 0; i < 3; ++i) add_block("c", 90);
    EXPECT_EQ(clock.error(), 0) << "the newest blocks of a and b disagree";
    for (const char* name : {"a", "b", "c"}) add_block(name, 80);
    EXPECT_EQ(clock.error(), -80);
}

TEST_F(ClockCheckTest, accepts_differences_that_the_parameters_allow) {
    for (int i = 0; i < 3; ++i) add_block("a", 60);
    EXPECT_EQ(clock.error(), 0);
    for (int i = 0; i < 3; ++i) add_block("b", -65);
    EXPECT_EQ(clock.error(), 0);
}

TEST_F(ClockCheckTest, does_not_let_one_miner_stop_the_others) {
    add_block("honest", 0);
    for (int i = 0; i < 5; ++i) add_block("malicious", -600);
    EXPECT_EQ(clock.error(), 0);
}

TEST_F(ClockCheckTest, reports_no_error_after_the_other_miners_have_stopped) {
    for (int i = 0; i < 3; ++i) add_block("a", -600);
    EXPECT_NE(clock.error(), 0);
    wait(31 * 60);
    EXPECT_EQ(clock.error(), 0);
}

TEST_F(ClockCheckTest, reports_no_error_after_the_clock_was_set) {
    for (int i = 0; i < 3; ++i) add_block("a", -600);
    EXPECT_NE(clock.error(), 0);
    now.seconds -= 600;
    clock.begin_step(now);
    EXPECT_EQ(clock.error(), 0);
}

TEST_F(ClockCheckTest, ignores_blocks_that_are_older_than_the_newest_of_their_miner) {
    add_block("a", 0);
    EXPECT_FALSE(clock.is_new(miner("a"), now));
    EXPECT_FALSE(clock.is_new(miner("a"), {now.seconds - 1}));
    EXPECT_TRUE(clock.is_new(miner("a"), {now.seconds + 1}));
    EXPECT_TRUE(clock.is_new(miner("b"), {now.seconds - 1}));
}

namespace {

/// A miner with a peer that sends it blocks of other miners.
struct MinerWithPeer {
    explicit MinerWithPeer(const std::string& who) {
        nodes.alone = true;
        nodes.now = {chain::kStart + 2};
        node = nodes.add_node(who);
        nodes.connect_peer(node, peer, hello_of(net));
    }
    Effects handle(Event event) {
        auto effects = nodes.handle(node, std::move(event));
        for (const auto& effect : effects)
            if (const auto* line = std::get_if<LogLine>(&effect);
                line != nullptr && line->text.find("clock") != std::string::npos)
                clock_log.push_back(line->text);
        return effects;
    }
    void receive(wire::Message message) { handle(PeerMessage{peer, std::move(message)}); }
    /// Five seconds later, `who` mines a block whose time differs from our clock by `seconds_off`.
    void receive_block(std::int64_t seconds_off, const std::string& who = "founder") {
        nodes.now.seconds += 5;
        const auto& tip = net.chain->tip();
        net.now.seconds = nodes.now.seconds + seconds_off;
        const auto block = net.block_on(tip, {}, who, net.now.seconds - tip->header().iat.seconds);
        ASSERT_TRUE(net.add(block).has_value());
        receive(wire::Head{block.token.jws.token, {}});
    }
    const View& view() { return nodes.view(node); }
    bool is_connected() { return nodes.observed.disconnect_reasons.empty(); }

    TestNetwork net;
    EngineNetwork nodes{net};
    std::size_t node = 0;
    const wire::PeerId peer{99};
    std::vector<std::string> clock_log;
};

}  // namespace

TEST(Engine, does_not_mine_while_its_clock_is_ahead_and_warns_the_user) {
    MinerWithPeer miner{"alice"};
    miner.nodes.now.seconds += 3'600;
    miner.handle(Tick{});
    EXPECT_TRUE(miner.view().is_mining);
    for (int i = 0; i < 3; ++i) miner.receive_block(-3'600);
    EXPECT_FALSE(miner.view().is_mining);
    const auto error = 3'600 - miner.view().tip->params().interval_seconds;
    EXPECT_EQ(miner.view().clock_error, error);
    ASSERT_EQ(miner.clock_log.size(), 1U);
    EXPECT_NE(miner.clock_log[0].find(std::to_string(error) + " s ahead"), std::string::npos);

    const auto now = miner.nodes.now;
    const auto transaction = miner.net.tx(
        "bob", {miner.net.network(), 1, now, {now.seconds + 86'400}, {chain::note("x")}});
    const auto effects = miner.handle(TokenSubmitted{1, transaction});
    ASSERT_TRUE(has_effect<Reply>(effects));
    EXPECT_EQ(std::get<Acceptance>(find_effect<Reply>(effects)->answer).warning,
              miner.clock_log[0]);
    EXPECT_FALSE(miner.view().is_mining);

    miner.nodes.now.seconds -= error;  // the operator sets the clock
    miner.handle(Tick{});
    EXPECT_TRUE(miner.view().is_mining);
    EXPECT_EQ(miner.clock_log.size(), 2U);
}

TEST(Engine, notices_that_its_clock_is_behind_although_it_refuses_the_blocks) {
    MinerWithPeer miner{"carol"};
    for (int i = 0; i < 3; ++i) miner.receive_block(3'600);
    EXPECT_EQ(miner.view().clock_error, 0) << "with one other miner, either clock may be wrong";
    miner.receive_block(3'600, "alice");
    EXPECT_EQ(miner.view().clock_error, -3'600);
    EXPECT_EQ(miner.view().tip->height().value, 2);
    EXPECT_TRUE(miner.is_connected());
}

TEST(Engine, does_not_compare_its_clock_with_blocks_of_wallets_that_may_not_mine) {
    MinerWithPeer miner{"alice"};
    auto& net = miner.net;
    for (int i = 0; i < 3; ++i) {
        miner.nodes.now.seconds += 5;
        const auto draft =
            chain::draft_block(net.chain->tip(), {}, {miner.nodes.now.seconds + 3'600},
                               net.key("bob").id(), net.cache);
        const auto block = net.make_block(draft.header, {}, "bob");
        miner.receive(wire::Head{block.token.jws.token, {}});
    }
    EXPECT_EQ(miner.view().clock_error, 0);
    EXPECT_TRUE(miner.is_connected());
    auto forged = net.block_on(net.chain->tip(), {}, "founder").token.jws.token;
    forged[forged.size() - 10] = forged[forged.size() - 10] == 'A' ? 'B' : 'A';
    miner.receive(wire::Head{forged, {}});
    EXPECT_FALSE(miner.is_connected());
}

TEST(Engine, does_not_compare_its_clock_with_blocks_that_cost_no_work) {
    MinerWithPeer miner{"alice"};
    auto& net = miner.net;
    const auto& tip = net.chain->tip();
    miner.nodes.now.seconds += 10'000;
    const auto send_heads = [&](const base::BlockId& parent, std::int64_t seconds_off, bool work) {
        for (int i = 0; i < 3; ++i) {
            miner.nodes.now.seconds += 5;
            auto header = net.block_on(tip, {}).token.header;
            header.prev = parent;
            header.iat.seconds = miner.nodes.now.seconds + seconds_off;
            miner.receive(wire::Head{net.make_block_token(header, "founder", work), {}});
        }
        return miner.view().clock_error;
    };
    EXPECT_EQ(send_heads({base::sha256("unknown")}, -5'000, false), 0);
    EXPECT_EQ(send_heads({base::sha256("unknown")}, -5'000, true), 0)
        << "an old block must continue our chain";
    EXPECT_TRUE(miner.is_connected());
    EXPECT_TRUE(miner.view().is_mining);
}

TEST(Engine, does_not_compare_its_clock_with_old_blocks_that_it_downloads) {
    MinerWithPeer miner{"alice"};
    auto& net = miner.net;
    wire::Headers headers;
    for (int i = 0; i < 4; ++i) {
        const auto block = net.block_on(net.chain->tip(), {}, "founder", 5);
        ASSERT_TRUE(net.add(block).has_value());
        headers.tokens.push_back(block.token.jws.token);
    }
    miner.nodes.now.seconds += 3'600;
    miner.receive(hello_of(net));
    miner.receive(headers);
    miner.receive(wire::Blocks{{base::sha256(headers.tokens[0])}, 0, headers.tokens});
    EXPECT_EQ(miner.view().tip->height(), net.chain->tip()->height());
    EXPECT_EQ(miner.view().clock_error, 0);
}

}  // namespace engine
