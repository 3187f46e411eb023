// SPDX-License-Identifier: Apache-2.0
// Networks with protocol version 2: who mines, who votes, and what happens if the leader fails.
#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

/// The founder is the only witness, and alice is a second miner.  One of them has mined block 3.
class Leaders : public testing::Test {
  protected:
    static constexpr std::size_t kFounder = 0;
    static constexpr std::size_t kAlice = 1;

    void start(const std::string& leader) {
        ASSERT_TRUE(net.mine({}, leader).has_value());
        nodes.mines_empty_blocks = true;
        nodes.alone = true;
        nodes.restore_blocks(nodes.add_node("founder", VoteMemory{}), 3);
    }
    /// The founder leads, and everything is final.
    void start_both() {
        start("founder");
        nodes.restore_blocks(nodes.add_node("alice"), 3);
        nodes.connect(kFounder, kAlice);
        nodes.run_until_idle();
    }
    Effects submit(std::size_t node, std::int64_t ahead = 0) {
        const base::Time iat{nodes.now.seconds + ahead};
        const auto token =
            net.tx("bob", {net.network(), ++seq, iat, {iat.seconds + 600}, {chain::note("x")}});
        return nodes.handle(node, TokenSubmitted{1, token});
    }
    void wait(std::int64_t seconds) {
        nodes.now.seconds += seconds;
        nodes.handle(kFounder, Tick{});
    }
    /// Gives the founder's node a block that alice has signed, with the votes but no transaction.
    /// Returns true if the founder votes for it.
    bool add_block_of_censor(bool is_follow_up) {
        const auto parent = view().tip;
        auto draft = chain::draft_block(parent, {net.vote("founder", *parent)},
                                        std::max(nodes.now, chain::earliest_time(*parent)),
                                        net.key("alice").id(), net.cache);
        if (is_follow_up) chain::make_follow_up(draft);
        nodes.node(kFounder).draft.reset();
        const auto block = testnet::make_block(draft, net.signer("alice"));
        const bool has_voted = has_effect<SignVote>(nodes.handle(kFounder, BlockMined{block}));
        EXPECT_EQ(view().tip->id(), block.token.id);
        return has_voted;
    }
    /// Gives alice's node many valid transactions of the founder, and returns them.  The last one
    /// that it gets is of alice, and breaks a rule.
    std::vector<std::string> load_follower() {
        const auto sign = [this](const char* who, std::int64_t number, const char* action) {
            const auto call = base::Json::object({{"action", action}, {"text", "x"}});
            return net.tx(who,
                          {net.network(), number, nodes.now, {nodes.now.seconds + 600}, {call}});
        };
        std::vector<std::string> valid;
        while (valid.size() < kDeferFromSize + 2)
            valid.push_back(sign("founder", 5 + std::ssize(valid), "note"));
        nodes.connect_peer(kAlice, {99}, weak_hello(net));
        nodes.receive(kAlice, {99}, wire::Entries{valid});
        nodes.receive(kAlice, {99}, wire::Entries{{sign("alice", 1, "unknown")}});
        EXPECT_EQ(nodes.view(kAlice).pending_count, valid.size() + 1);
        return valid;
    }
    const View& view() { return nodes.view(kFounder); }
    bool is_all_final() {
        return view().pending_count == 0 && view().tip->last_transaction <= view().final->height();
    }
    bool searches(std::size_t node) {
        const auto& draft = nodes.node(node).draft;
        return draft && !draft->is_follow_up;
    }

    TestNetwork net{{.block_gas_max = 1'000'000, .checkpoint_interval = 1, .tx_gas_max = 650'000},
                    2};
    EngineNetwork nodes{net};
    std::int64_t seq = 0;
};

}  // namespace

TEST_F(Leaders, a_lone_write_is_final_after_three_follow_up_blocks_and_no_time) {
    start_both();
    const auto before = view().tip;
    const auto now = nodes.now;
    submit(kAlice);
    EXPECT_FALSE(nodes.node(kAlice).draft.has_value());
    nodes.run_until_idle();
    EXPECT_TRUE(is_all_final());
    EXPECT_EQ(nodes.now, now);
    EXPECT_EQ(view().tip->height().value, before->height().value + 3);
    EXPECT_TRUE(view().tip->work() == before->work() + 3);
    EXPECT_EQ(nodes.view(kAlice).final->id(), view().final->id());
    EXPECT_EQ(nodes.view(kAlice).leader, before->miner_wallet);
}

TEST_F(Leaders, an_idle_network_adds_one_follow_up_block_in_ten_minutes) {
    start_both();
    const auto before = view().tip;
    nodes.run_seconds(700);
    EXPECT_TRUE(view().tip->work() == before->work() + 1);
    EXPECT_TRUE(nodes.view(kAlice).failed_leaders.empty());
}

TEST_F(Leaders, an_idle_network_makes_a_switch_of_its_version_final) {
    start_both();
    const auto plan =
        base::Json::object({{"action", "set_params"},
                            {"after", ledger::kNoticeBlocks},
                            {"changes", base::Json::object({{"protocol_version", 3}})}});
    nodes.handle(kFounder, TokenSubmitted{1, net.tx("founder", 5, {plan})});
    nodes.run_seconds(400);
    EXPECT_EQ(view().final->rules.version, 3);
}

TEST_F(Leaders, a_follower_executes_its_deferred_transactions_before_it_takes_over) {
    start_both();
    auto valid = load_follower();
    nodes.now.seconds += 2 * kPatienceSeconds;
    nodes.handle(kAlice, Tick{});
    ASSERT_TRUE(searches(kAlice));
    auto entries = nodes.node(kAlice).draft->entries;
    std::erase_if(entries, ledger::is_vote_token);
    EXPECT_TRUE(entries == valid);
    EXPECT_EQ(nodes.view(kAlice).lost->size(), 1U);
}

TEST_F(Leaders, a_leader_is_not_late_with_a_deferred_transaction_that_is_invalid) {
    start_both();
    for (const auto& token : load_follower()) nodes.handle(kFounder, TokenSubmitted{1, token});
    nodes.run_until_idle();
    nodes.run_seconds(2 * kPatienceSeconds);
    EXPECT_EQ(nodes.view(kAlice).pending_count, 0U);
    EXPECT_TRUE(nodes.view(kAlice).failed_leaders.empty());
}

TEST_F(Leaders, a_follower_executes_a_deferred_transaction_for_which_private_values_arrive) {
    start_both();
    const base::EntryId id{base::sha256(load_follower().back())};
    const auto gas_before = nodes.view(kAlice).pending.find(id.hash)->gas;
    nodes.receive(kAlice, {99}, wire::PrivateMessage{wire::PutPrivate{{{{}, id, {}, "x"}}}});
    EXPECT_GT(nodes.view(kAlice).pending.find(id.hash)->gas, gas_before);
}

TEST_F(Leaders, the_leader_slows_down_after_a_burst) {
    start_both();
    wait(60);
    const auto before = view().tip->height().value;
    for (int i = 0; i < 20; ++i) {
        submit(kFounder);
        while (nodes.node(kFounder).draft) nodes.mine_block(kFounder);
    }
    EXPECT_EQ(view().tip->height().value, before + FollowUpPace::kBurstBlocks);
    EXPECT_EQ(view().pending_count, 4U);
    wait(1);
    while (nodes.node(kFounder).draft) nodes.mine_block(kFounder);
    EXPECT_TRUE(is_all_final());
}

TEST_F(Leaders, a_backlog_moves_the_time_only_a_little_ahead_of_the_clock) {
    start_both();
    for (int i = 0; i < 250; ++i) submit(kFounder);
    while (nodes.node(kFounder).draft) nodes.mine_block(kFounder);
    EXPECT_EQ(view().tip->header().iat.seconds, nodes.now.seconds + kLeaderAheadSeconds);
    EXPECT_GT(view().pending_count, 0U);
    EXPECT_LE(view().tip->last_transaction, view().final->height());
    wait(kPatienceSeconds);
    EXPECT_FALSE(view().is_leader_late) << "a busy leader has more time";
}

TEST_F(Leaders, the_leader_follows_a_signer_whose_clock_is_a_little_ahead) {
    start_both();
    submit(kFounder, kSignerAheadSeconds);
    while (nodes.node(kFounder).draft) nodes.mine_block(kFounder);
    EXPECT_EQ(view().tip->header().iat.seconds, nodes.now.seconds + kSignerAheadSeconds);
    EXPECT_TRUE(is_all_final());
    const auto effects = submit(kFounder, kSignerAheadSeconds + 1);
    EXPECT_EQ(std::get<base::Refusal>(find_effect<Reply>(effects)->answer).fault,
              Fault::token_not_yet_valid);
}

TEST_F(Leaders, a_silent_leader_is_replaced_after_three_seconds) {
    start("alice");
    submit(kFounder);
    wait(kPatienceSeconds - 1);
    EXPECT_FALSE(searches(kFounder));
    wait(1);
    EXPECT_TRUE(searches(kFounder));
    EXPECT_TRUE(view().is_leader_late);
    nodes.run_until_idle();
    EXPECT_TRUE(is_all_final());
    EXPECT_EQ(view().leader, base::WalletId{net.key("founder").id().hash});
    ASSERT_EQ(view().failed_leaders.size(), 1U);
    EXPECT_EQ(view().failed_leaders[0].wallet, base::WalletId{net.key("alice").id().hash});
    EXPECT_FALSE(view().failed_leaders[0].is_distrusted);
}

// Threat: bad-leader
TEST_F(Leaders, a_witness_does_not_vote_for_the_follow_up_blocks_of_a_censor) {
    start("alice");
    submit(kFounder);
    wait(kPatienceSeconds - 1);
    EXPECT_TRUE(add_block_of_censor(true));
    wait(1);
    EXPECT_FALSE(add_block_of_censor(true));
    EXPECT_TRUE(searches(kFounder));
    EXPECT_TRUE(add_block_of_censor(false));
}

TEST_F(Leaders, a_leader_that_keeps_failing_gets_no_time_and_no_votes_for_an_hour) {
    start("alice");
    for (int i = 0; i < LeaderFailures::kFailuresMin; ++i) {
        submit(kFounder);
        EXPECT_FALSE(searches(kFounder));
        wait(kPatienceSeconds);
        nodes.run_until_idle();
        ASSERT_TRUE(is_all_final());
        add_block_of_censor(false);
    }
    EXPECT_TRUE(view().failed_leaders.at(0).is_distrusted);
    submit(kFounder);
    EXPECT_TRUE(searches(kFounder));
    EXPECT_FALSE(add_block_of_censor(true));
    nodes.run_until_idle();
    wait(LeaderFailures::kMemorySeconds);
    EXPECT_TRUE(view().failed_leaders.empty());
}

TEST_F(Leaders, a_witness_votes_for_a_distrusted_leader_that_nobody_replaces) {
    start("alice");
    for (int i = 0; i < 2; ++i) add_block_of_censor(true);  // makes the first blocks final
    for (int i = 0; i < LeaderFailures::kFailuresMin; ++i) {
        wait(kIdleSeconds);
        wait(kPatienceSeconds);
        add_block_of_censor(true);
    }
    ASSERT_TRUE(view().failed_leaders.at(0).is_distrusted);
    submit(kFounder);
    EXPECT_TRUE(add_block_of_censor(true));
}

TEST_F(Leaders, a_leader_with_old_times_cannot_stop_the_other_miners) {
    start("alice");
    constexpr wire::PeerId kLeader{1};
    nodes.connect_peer(kFounder, kLeader, weak_hello(net));
    for (int i = 0; i < 3; ++i) {
        const auto& parent = net.chain->tip();
        auto draft =
            chain::draft_block(parent, {}, net.next_time(), net.key("alice").id(), net.cache);
        chain::make_follow_up(draft);
        const auto block = testnet::make_block(draft, net.signer("alice"));
        ASSERT_TRUE(net.add(block).has_value());
        nodes.receive(kFounder, kLeader, wire::Head{block.token.jws.token, {}});
    }
    ASSERT_GT(view().clock_error, 0);
    submit(kFounder);
    wait(kPatienceSeconds);
    nodes.run_until_idle();
    EXPECT_TRUE(is_all_final());
}

TEST_F(Leaders, two_follow_up_blocks_with_one_parent_are_reported) {
    start("alice");
    const auto parent = net.chain->tip();
    nodes.handle(kFounder, BlockMined{net.follow_up_on(parent, {}, "alice")});
    nodes.handle(kFounder, BlockMined{net.block_on(parent, {}, "alice")});
    EXPECT_TRUE(view().failed_leaders.empty());
    const auto other = net.follow_up_on(parent, {net.tx("bob", 1, {chain::note("x")})}, "alice");
    nodes.handle(kFounder, BlockMined{other});
    EXPECT_TRUE(view().failed_leaders.at(0).has_equivocated);
}

TEST(VoteDelays, tell_slow_votes_from_missing_ones) {
    TestNetwork net{{.checkpoint_interval = 1}, 2};
    VoteDelays delays;
    base::Time now;
    const auto vote_after = [&](std::int64_t seconds) {
        ASSERT_TRUE(net.mine({}).has_value());
        delays.update(*net.chain, now);
        now.seconds += seconds;
        const auto vote = ledger::parse_vote(net.vote("founder", *net.chain->tip()));
        ASSERT_TRUE(net.chain->add_vote(*vote, net.cache).has_value());
        delays.update(*net.chain, now);
    };
    for (const std::int64_t seconds : {2, 4}) vote_after(seconds);
    EXPECT_EQ(delays.shortest(), 0);
    vote_after(3);
    vote_after(VoteDelays::kSecondsMax + 1);
    EXPECT_EQ(delays.shortest(), 2);
    EXPECT_EQ(delays.longest(), 4);
    delays.update(*net.chain, {now.seconds + VoteDelays::kMemorySeconds});
    EXPECT_EQ(delays.longest(), 0);
}

TEST(LeaderFailures, a_node_does_not_distrust_miners_that_fail_as_often_as_itself) {
    const base::WalletId own{base::sha256("own")};
    const base::WalletId other{base::sha256("other")};
    LeaderFailures failures;
    failures.set_own_wallet(own);
    for (int i = 0; i < 10; ++i) {
        EXPECT_FALSE(failures.add(own, false, {i}));
        EXPECT_FALSE(failures.add(other, false, {i}));
    }
    for (int i = 1; i <= LeaderFailures::kFailuresMin; ++i)
        EXPECT_EQ(failures.add(other, false, {10}), i == LeaderFailures::kFailuresMin);
}

TEST(VoteRecovery, skips_the_heights_for_which_a_leader_can_have_secret_votes) {
    for (const std::int64_t version : {1, 2}) {
        const TestNetwork net{{.checkpoint_interval = 1}, version};
        VoteRecovery recovery{{}, true};
        recovery.tick({}, {}, *net.chain, false);
        EXPECT_EQ(recovery.found().target.value, version == 1 ? 0 : 16);
    }
}

}  // namespace engine
