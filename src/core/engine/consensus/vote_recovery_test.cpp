// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/vote_recovery.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

using State = VoteRecovery::State;

/// The engine of the only witness, whose backup ends with block 4.
struct VoteRecoveryTest : testing::Test {
    VoteRecoveryTest() { mine_up_to(4); }

    void mine_up_to(std::int64_t height) {
        while (net.chain->tip()->height().value < height) ASSERT_TRUE(net.mine({}).has_value());
    }
    void start(VoteMemory found = {}, bool is_only_member = false) {
        Options options{.miner = founder, .alone = true};
        options.is_only_member = is_only_member;
        options.witnesses = {{founder, saved_vote}};
        options.restored = found;
        engine.emplace(options, net.chain->genesis());
        add_blocks(1, 4);
    }
    void add_blocks(std::int64_t first, std::int64_t last) {
        for (auto height = first; height <= last; ++height)
            step(BlockRestored{net.chain->tip()->ancestor({height})->content});
    }
    void step(Event event) {
        for (const auto& effect : engine->step(std::move(event), now))
            if (const auto* vote = std::get_if<SignVote>(&effect))
                targets.push_back(vote->target.value);
    }
    void run_seconds(std::int64_t seconds) {
        for (; seconds > 0; --seconds) {
            ++now.seconds;
            step(Tick{});
        }
    }
    void connect(const wire::Hello& hello) {
        step(PeerUp{kPeer});
        step(PeerMessage{kPeer, hello});
    }
    [[nodiscard]] State state() const { return engine->vote_recovery()->state(); }

    static constexpr wire::PeerId kPeer{1};
    TestNetwork net;
    base::KeyId founder = net.key("founder").id();
    base::Time now{chain::kStart + 1'000};
    std::optional<VoteMemory> saved_vote;
    std::optional<Engine> engine;
    std::vector<std::int64_t> targets;  // of the votes that the engine has signed
};

}  // namespace

// Threat: old-backup
TEST_F(VoteRecoveryTest, waits_for_a_member_unless_the_operator_says_that_there_is_none) {
    start();
    connect(hello_of(net));  // a stranger
    run_seconds(2 * kRecoveryStrangerSeconds);
    EXPECT_EQ(state(), State::no_member);
    EXPECT_TRUE(targets.empty());
    start({}, true);
    run_seconds(kRecoveryConnectSeconds - 1);
    EXPECT_TRUE(targets.empty());
    run_seconds(1);
    EXPECT_EQ(targets, std::vector<std::int64_t>{4});
}

// Threat: old-backup
TEST_F(VoteRecoveryTest, votes_only_above_a_pending_vote_whose_block_is_missing) {
    start({}, true);
    connect(hello_of(net));
    mine_up_to(12);
    const auto vote = jose::sign_token(net.signer("founder"), jose::Typ::vote,
                                       chain::vote_payload(*net.chain->tip()->ancestor({8})));
    step(PeerMessage{kPeer, wire::Entries{{vote}}});
    run_seconds(2 * kRecoveryConnectSeconds);
    EXPECT_EQ(state(), State::done);
    EXPECT_EQ(engine->vote_recovery()->found().target, base::Height{8});
    EXPECT_TRUE(targets.empty());
    add_blocks(5, 12);
    run_seconds(60);
    EXPECT_EQ(targets, std::vector<std::int64_t>{12});
}

TEST_F(VoteRecoveryTest, remembers_the_votes_that_an_earlier_start_has_found) {
    start({{0}, {4}}, true);
    run_seconds(2 * kRecoveryConnectSeconds);
    EXPECT_EQ(state(), State::done);
    EXPECT_TRUE(targets.empty());
}

TEST_F(VoteRecoveryTest, takes_the_vote_on_a_disk_that_was_rolled_back_for_an_earlier_one) {
    saved_vote = {{0}, {4}};
    start({}, true);
    EXPECT_FALSE(engine->voters().front().last_vote());
    run_seconds(2 * kRecoveryConnectSeconds);
    EXPECT_EQ(engine->voters().front().last_vote(), saved_vote);
    EXPECT_TRUE(targets.empty());
}

TEST_F(VoteRecoveryTest, waits_for_the_claim_of_a_stranger_only_for_some_time) {
    start({}, true);
    auto hello = hello_of(net);
    hello.justified = {400};
    connect(hello);
    run_seconds(1);
    step(PeerDown{kPeer});
    run_seconds(kRecoveryStrangerSeconds - 2);
    EXPECT_EQ(state(), State::waits_for_stranger);
    run_seconds(1);
    EXPECT_EQ(state(), State::done);
}

TEST_F(VoteRecoveryTest, never_gives_up_on_the_claim_of_a_member) {
    VoteRecovery recovery{{}, true};
    auto hello = hello_of(net);
    hello.justified = {400};
    recovery.tick({{kPeer, &hello, base::WalletId{}}}, {}, *net.chain, false);
    for (int i = 0; i < 10 * kRecoveryStrangerSeconds; ++i)
        recovery.tick({}, {}, *net.chain, false);
    EXPECT_EQ(recovery.state(), State::waits_for_member);
}

// Threat: old-backup
TEST_F(VoteRecoveryTest, waits_for_each_member_that_may_have_a_forgotten_vote) {
    const base::WalletId near{base::sha256("near")};
    const base::WalletId far{base::sha256("far")};
    const auto hello = hello_of(net);
    VoteRecovery recovery{{}, false};
    const auto meet = [&](const base::WalletId& member, wire::PeerId peer) {
        for (int i = 0; i < 2 * kRecoveryStrangerSeconds; ++i)
            recovery.tick({{peer, &hello, member}}, {near, far}, *net.chain, false);
    };
    meet(near, {1});
    EXPECT_EQ(recovery.state(), State::waits_for_absent);
    EXPECT_EQ(recovery.awaited(), std::vector{far});
    meet(far, {2});
    EXPECT_EQ(recovery.state(), State::done);
}

TEST_F(VoteRecoveryTest, the_votes_of_a_key_are_needed_only_if_it_is_a_voter) {
    EXPECT_TRUE(are_votes_needed({founder}, *net.chain));
    EXPECT_FALSE(are_votes_needed({net.key("bob").id()}, *net.chain));
}

// Threat: old-backup
TEST_F(VoteRecoveryTest, ends_without_a_working_member_but_says_that_it_was_not_asked) {
    const base::WalletId near{base::sha256("near")};
    const base::WalletId far{base::sha256("far")};
    const auto hello = hello_of(net);
    VoteRecovery recovery{{}, false};
    const auto run = [&](const std::set<base::WalletId>& working) {
        for (int second = 0; second < kRecoveryConnectSeconds; ++second)
            recovery.tick({{kPeer, &hello, near}}, {near, far}, *net.chain, false, working);
    };
    run({near});
    EXPECT_EQ(recovery.state(), State::waits_for_absent);
    run({near, far});
    EXPECT_EQ(recovery.state(), State::done);
    EXPECT_FALSE(recovery.has_asked_all());
}

}  // namespace engine
