// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <set>

#include "chain/test_network.hpp"
#include "chain/verify.hpp"
#include "sim/admin_steps.hpp"
#include "sim/attack_run.hpp"
#include "sim/random.hpp"
#include "sim/scenario_run.hpp"
#include "sim/simulation.hpp"

namespace sim {

namespace {

Participants three_wallets() {
    Participants participants;
    for (const char* name : {"founder", "alice", "bob"})
        participants.keys.push_back(test_keys::signer(name));
    participants.functions = {base::write_json(chain::TestNetwork::note_payload(1, false))};
    participants.actions = [](int node, std::int64_t number) {
        return std::vector<base::Json>(
            1, chain::note(std::to_string(node) + '/' + std::to_string(number)));
    };
    return participants;
}

}  // namespace

TEST(Simulation, the_same_seed_gives_the_same_chain) {
    const auto participants = three_wallets();
    const SimOptions options{7, 1, 1};
    const auto first = simulate(options, participants);
    EXPECT_TRUE(first.faults.empty()) << first.faults.front();
    const auto second = simulate(options, participants);
    EXPECT_EQ(result_text(options, first), result_text(options, second));
    EXPECT_EQ(first.chain, second.chain);
    EXPECT_NE(simulate({8, 1, 1}, participants).head, first.head);
}

TEST(Attack, the_same_seed_gives_the_same_result) {
    auto participants = three_wallets();
    for (const char* name : {"carol", "dave", "erin"})
        participants.keys.push_back(test_keys::signer(name));
    const auto genesis = create_network(participants, kStart, attack_genesis_options());
    const Attack attack{"test", {Behaviour::withheld_data, Behaviour::low_work}, 4, 2};
    const auto first = run_attack(&attack, participants, genesis, 1);
    EXPECT_TRUE(first.faults.empty()) << first.faults.front();
    EXPECT_GT(first.stranger_messages, 100);
    EXPECT_GT(first.times_to_block.size(), 50U);
    EXPECT_TRUE(first == run_attack(&attack, participants, genesis, 1));
}

TEST(Simulation, contains_failures_and_transactions) {
    const auto result = simulate({3, 1, 1}, three_wallets());
    EXPECT_GT(result.lost, 0);
    EXPECT_GT(result.duplicated, 0);
    EXPECT_GT(result.reorganisations, 0);
    EXPECT_GT(result.crashes, 0);
    EXPECT_GT(result.write_crashes, 0);
    EXPECT_GT(result.switches, 0);
    EXPECT_GT(result.clock_jumps, 0);
    EXPECT_GT(result.replayed, 0);
    EXPECT_GT(result.applied, 5);
    EXPECT_EQ(result.submitted, result.refused + result.applied + result.expired);
}

TEST(Simulation, reports_nodes_that_do_not_agree_at_the_end) {
    // With some seeds, the only node of a group restarts in the other one, which ends the split.
    auto options = SimOptions{.seed = 4, .hours = 1, .partitions = 1, .heals = false};
    std::vector<std::string> faults;
    for (; faults.empty() && options.seed < 10; ++options.seed)
        faults = simulate(options, three_wallets()).faults;
    ASSERT_FALSE(faults.empty());
    EXPECT_TRUE(faults.front().starts_with("The nodes did not agree")) << faults.front();
}

TEST(Simulation, returns_a_valid_chain) {
    const auto result = simulate({5, 1, 1}, three_wallets());
    ledger::ValidationCache cache;
    const auto verified = chain::verify_file(result.chain, {kStart + 100'000}, cache);
    ASSERT_TRUE(verified.has_value());
    EXPECT_EQ(verified->tip->id().hex(), result.head);
    EXPECT_EQ(verified->blocks, result.height + 1);
}

TEST(Scenario, the_same_seed_gives_the_same_result) {
    const auto participants = three_wallets();
    const auto& two_one = scenarios().front();
    const auto genesis = create_network(participants, kStart, two_one.genesis);
    const auto first = run_scenario(two_one, participants, genesis, 4);
    EXPECT_TRUE(first.faults.empty()) << first.faults.front();
    EXPECT_GT(first.to_final.size(), 0U);
    EXPECT_EQ(first.to_recover.size(), 1U);
    EXPECT_EQ(run_text(two_one, 4, first),
              run_text(two_one, 4, run_scenario(two_one, participants, genesis, 4)));
    EXPECT_NE(run_scenario(two_one, participants, genesis, 5).head, first.head);
}

TEST(Scenario, names_are_unique) {
    std::set<std::string> names;
    for (const auto& scenario : scenarios()) names.insert(scenario.name);
    EXPECT_EQ(names.size(), scenarios().size());
}

// Finality holds only while less than a third of the witnesses are malicious.
TEST(Scenario, reports_a_replaced_final_block_if_a_third_of_the_witnesses_votes_twice) {
    const Scenario third{"third", "", {0, 1, 2, 2}, {3, true, kDifficulty}, [](ScenarioRun& run) {
                             run.mark_attacker(2);
                             run.mark_attacker(3);
                             run.start();
                             run.run_for(kMinutes);
                             run.split({0, 1, 0, 1});
                             run.run_for(5 * kMinutes);
                         }};
    const auto participants = three_wallets();
    const auto run =
        run_scenario(third, participants, create_network(participants, kStart, third.genesis), 1);
    ASSERT_FALSE(run.faults.empty());
    EXPECT_TRUE(run.faults.front().contains("it was final, but was replaced") ||
                run.faults.front().contains("it is final, but so is another block"))
        << run.faults.front();
}

TEST(Scenario, the_steps_of_an_admin_stop_finality_only_with_force) {
    auto participants = three_wallets();
    for (const char* name : {"carol", "dave", "erin"})
        participants.keys.push_back(test_keys::signer(name));
    auto scenario = admin_steps_scenario();
    scenario.genesis = with_version(scenario.genesis, 3);
    const auto genesis = create_network(participants, kStart, scenario.genesis);
    const auto guarded = run_scenario(scenario, participants, genesis, 1);
    EXPECT_TRUE(guarded.faults.empty()) << guarded.faults.front();
    scenario.script = force_admin_steps;
    const auto forced = run_scenario(scenario, participants, genesis, 1);
    ASSERT_FALSE(forced.faults.empty());
    EXPECT_TRUE(forced.faults.front().contains("final after an allowed step"))
        << forced.faults.front();
}

TEST(Genesis, can_make_all_witnesses_voters) {
    const auto participants = three_wallets();
    const auto genesis = create_network(participants, kStart, {3, true, kDifficulty});
    wire::MemoryNetwork net;
    Node node{net, genesis, *participants.keys.front(), "0"};
    node.start();
    EXPECT_EQ(node.view().tip->finality.voters.size(), 3U);
    EXPECT_EQ(node.view().equivocations.size(), 0U);
    EXPECT_EQ(node.view().tip->height().value, static_cast<std::int64_t>(genesis.blocks.size()));
    EXPECT_EQ(node.last_vote, genesis.votes.at(participants.keys.front()->key().id()));
}

TEST(Node, restarts_with_its_disk_but_without_pending_transactions) {
    const auto participants = three_wallets();
    const auto genesis = create_network(participants, kStart, {1, true, kDifficulty});
    wire::MemoryNetwork net;
    Node node{net, genesis, *participants.keys.front(), "0"};
    node.alone = true;
    std::uint64_t job = 0;
    node.on_job = [&job](std::uint64_t latest, std::int64_t) { job = latest; };
    node.start();
    const auto before = node.view().tip->height();
    const auto pass = [&](std::int64_t seconds) {
        net.advance_to(net.now() + seconds * kSeconds);
        node.tick();
    };
    ASSERT_TRUE(node.submit(std::vector<base::Json>(1, chain::note("in a block"))));
    pass(2);
    node.finish_job(job);
    ASSERT_EQ(node.view().tip->height().value, before.value + 1);
    ASSERT_TRUE(node.submit(std::vector<base::Json>(1, chain::note("only pending"))));
    EXPECT_EQ(node.view().pending_count, 1U);
    const auto tip = node.view().tip->id();
    bool crashed = false;
    node.on_crash = [&crashed] { crashed = true; };
    node.crash_at_effect(0);
    pass(2);
    EXPECT_TRUE(crashed);
    EXPECT_FALSE(node.up());
    node.crash();
    node.start();
    EXPECT_TRUE(node.up());
    EXPECT_EQ(node.view().tip->id(), tip);
    EXPECT_EQ(node.view().pending_count, 0U);
}

TEST(InvariantChecker, reports_contradicting_votes_but_not_a_repeated_one) {
    chain::TestNetwork net;
    for (int i = 0; i < 2; ++i) ASSERT_TRUE(net.mine({}).has_value());
    InvariantChecker checker;
    const auto vote = net.vote("founder", *net.chain->tip());
    checker.check_vote(vote);
    checker.check_vote(vote);
    EXPECT_TRUE(checker.faults().empty());
    const auto other = net.add(net.block_on(net.chain->tip()->parent, {}, "alice", 2));
    ASSERT_TRUE(other.has_value());
    checker.check_vote(net.vote("founder", **other));
    ASSERT_EQ(checker.faults().size(), 1U);
    EXPECT_TRUE(checker.faults().front().starts_with("An honest witness"));
}

TEST(InvariantChecker, reports_a_trail_that_goes_back) {
    chain::TestNetwork net{{}, 3};
    const auto tip = net.mine({}).value();
    const auto empty = base::write_json(ledger::TrailHead::start("wallets").to_json());
    engine::View view;
    view.final = tip->parent;
    for (const bool is_forged : {false, true}) {
        view.tip = std::make_shared<chain::ValidBlock>(
            *tip, tip->parent,
            is_forged ? tip->state.with({{ledger::trail_key("wallets"), empty}}) : tip->state);
        InvariantChecker checker;
        checker.check(view);
        EXPECT_EQ(checker.faults().size(), is_forged ? 1U : 0U);
    }
}

TEST(Clock, shows_a_wrong_time) {
    EXPECT_EQ(Clock{}.read(5'000), 5'000);
    EXPECT_EQ((Clock{-2'000, 100}.read(10'000'000)), 9'999'000);
}

TEST(Random, gives_the_published_numbers_of_splitmix64) {
    Random random{1'234'567};
    EXPECT_EQ(random.next(), 6'457'827'717'110'365'317U);
    EXPECT_EQ(random.next(), 3'203'168'211'198'807'973U);
}

}  // namespace sim
