// SPDX-License-Identifier: Apache-2.0
// The scenarios.  All parameters have their default values.  In protocol version 1, that is a block
// every 2 seconds and a checkpoint every 4 blocks, and a transaction is final after about 15
// seconds.
#include <algorithm>
#include <iterator>

#include "sim/admin_steps.hpp"
#include "sim/attackers.hpp"
#include "sim/leader_scenarios.hpp"
#include "sim/organisation_scenarios.hpp"
#include "sim/scenario_run.hpp"
#include "sim/site_scenarios.hpp"
#include "sim/split_scenarios.hpp"

namespace sim {

namespace {

using NodeIndex = ScenarioRun::NodeIndex;

constexpr std::int64_t kNormal = 60 * kSeconds;    // without failure, before and after it
constexpr std::int64_t kFailure = 360 * kSeconds;  // ten times as long as a transaction needs

void split_for_a_while(ScenarioRun& run, std::vector<int> groups) {
    run.start();
    run.run_for(kNormal);
    run.split(std::move(groups));
    run.run_for(kFailure);
    run.heal_split();
    run.run_for(kNormal);
}

/// Nodes in one country: messages take up to 150 ms, and one in a hundred is lost.
void undisturbed(ScenarioRun& run) {
    run.network().set_links(150 * kMilliseconds, 100);
    run.start();
    run.run_for(10 * kMinutes);
    run.finish();
}

void two_one(ScenarioRun& run) { split_for_a_while(run, {0, 0, 1}); }
void two_two(ScenarioRun& run) { split_for_a_while(run, {0, 0, 1, 1}); }
void one_one_one(ScenarioRun& run) { split_for_a_while(run, {0, 1, 2}); }

void rich_minority(ScenarioRun& run) {
    run.start();
    run.run_for(kNormal);
    run.split({0, 0, 1});
    for (const NodeIndex index : {0U, 1U}) run.network().set_hash_rate(index, 500);
    run.network().set_hash_rate(2, 10'000);
    run.run_for(kFailure);
    run.heal_split();
    run.run_for(kNormal);
}

/// Nodes 3 and 4 are not witnesses.  They continue to mine.
void witnesses_down(ScenarioRun& run) {
    run.start();
    run.run_for(kNormal);
    run.split({0, 0, 0, 0, 0});  // one group: only stops the measurement of pending transactions
    for (const NodeIndex index : {0U, 1U, 2U}) run.crash(index);
    run.run_for(kFailure);
    run.measure_recovery([&run] {
        for (const NodeIndex index : {0U, 1U, 2U}) run.restart(index);
    });
    run.run_for(kNormal);
}

void named_offline(ScenarioRun& run) {
    constexpr NodeIndex kNamed = 1;
    run.start();
    run.run_for(kNormal);
    run.crash(kNamed);
    run.submit(0, base::Json::object({{"action", "set_roles"},
                                      {"give", base::Json::Array{"witness"}},
                                      {"take", base::Json::Array{}},
                                      {"wallet", base::text(run.wallet_id(kNamed))}}));
    run.run_for(3 * kMinutes);
    run.restart(kNamed);
    run.measurements().to_recover.push_back(
        run.run_until("the votes of the second witness count", [&run] {
            return run.all_honest(
                [](const engine::View& view) { return view.tip->finality.voters.size() == 2; });
        }));
    run.run_for(kNormal);
}

bool is_witness_excluded(ScenarioRun& run) { return !run.measurements().to_exclude.empty(); }

/// Nodes 3 and 4 have the same wallet, and each votes in its part of the network.  They are
/// attackers, so they do not stop when they meet: simulated nodes set no Options::wallet_key.
void votes_twice(ScenarioRun& run) {
    for (const NodeIndex index : {3U, 4U}) run.mark_attacker(index);
    run.start();
    run.run_for(kNormal);
    run.split({0, 0, 1, 0, 1});
    run.run_for(kFailure);
    run.heal_split();
    run.run_until("the witness loses its role", [&run] { return is_witness_excluded(run); });
    run.run_for(kNormal);
}

void votes_for_both(ScenarioRun& run) {
    constexpr NodeIndex kAttacker = 3;
    run.mark_attacker(kAttacker);
    run.network().make_impatient(kAttacker);
    DoubleVoter attacker{run.network().node(kAttacker)};
    run.start();
    run.run_for(kFailure);
    run.run_until("the witness loses its role", [&run] { return is_witness_excluded(run); });
    run.finish();
    run.measurements().attacks = attacker.pairs();
}

/// The seeds take turns with the three procedures of STORAGE.md: `jotchain restore`, a machine
/// that was rolled back with its old `votes.json`, and a node that has only lost this file.
void from_backup(ScenarioRun& run) {
    constexpr NodeIndex kRestored = 3;
    run.start();
    run.run_for(kNormal);
    auto& node = run.network().node(kRestored);
    const auto backup = node.storage.make_backup();
    auto old_vote = node.last_vote;
    run.remove_users(kRestored);  // after the restart, its wallet would use old `seq`s again
    run.split({0, 0, 0, 1, 1});
    run.run_for(2 * kMinutes);
    run.crash(kRestored);
    if (run.seed() % 3 != 1) old_vote.reset();
    node.is_restored = run.seed() % 3 != 2;
    node.storage.restore(backup);
    node.last_vote = old_vote;
    run.network().split({0, 0, 0, 0, 1});
    run.restart(kRestored);
    run.run_for(2 * kMinutes);
    run.heal_split();
    run.run_for(kNormal);
}

/// The attacks go on while the network is split, and while a witness is down.
void malicious_admin(ScenarioRun& run) {
    constexpr NodeIndex kAttacker = 2;
    run.mark_attacker(kAttacker);
    MaliciousAdmin attacker{run.network().node(kAttacker)};
    const auto attack_for = [&](std::int64_t duration) {
        for (std::int64_t time = 0; time < duration; time += 20 * kSeconds) {
            run.run_for(20 * kSeconds);
            for (const auto& action : attacker.attack(run.network().node(0), run.wallet_id(1)))
                run.network().checker().add_fault("One admin alone could use " + action + '.');
        }
    };
    run.start();
    attack_for(kNormal);
    run.split({0, 0, 0, 1});
    attack_for(kFailure / 2);
    run.heal_split();
    run.crash(3);
    attack_for(kFailure / 2);
    run.restart(3);
    run.run_for(kNormal);
    run.finish();
    run.measurements().attacks = attacker.attacks();
}

/// Marks node 3, which is not a witness, as an attacker and gives it this hash rate.  The other
/// three nodes share the rest of 1,000.
Node& add_attacking_miner(ScenarioRun& run, std::int64_t hash_rate) {
    constexpr NodeIndex kAttacker = 3;
    run.mark_attacker(kAttacker);
    for (const NodeIndex index : {0U, 1U, 2U})
        run.network().set_hash_rate(index, (1'000 - hash_rate) / 3);
    run.network().set_hash_rate(kAttacker, hash_rate);
    run.network().make_impatient(kAttacker);
    return run.network().node(kAttacker);
}

void votes_left_out(ScenarioRun& run) {
    VoteCensor attacker{add_attacking_miner(run, 600)};
    run.start();
    run.run_for(kFailure);
    run.finish();
}

void checkpoints_overridden(ScenarioRun& run) {
    CheckpointForker attacker{add_attacking_miner(run, 600)};
    run.start();
    run.run_for(kFailure);
    run.finish();
    run.measurements().attacks = attacker.forks();
}

void rewritten(ScenarioRun& run) {
    SecretMiner attacker{add_attacking_miner(run, 750),
                         static_cast<SecretMiner::Moment>(run.seed() % 3)};
    run.after_step(3, [&attacker] { attacker.publish_if_ready(); });
    run.start();
    run.run_for(kFailure);
    run.finish();
    run.measurements().attacks = attacker.branches();
}

std::vector<Scenario> witness_scenarios() {
    constexpr std::int64_t kFirstDifficulty = 128;
    const GenesisOptions one{1, true, kFirstDifficulty};
    const GenesisOptions three{3, true, kFirstDifficulty};
    const GenesisOptions four{4, true, kFirstDifficulty};
    const GenesisOptions three_admins{4, true, kFirstDifficulty, 3};
    return {
        {"two_one", "2 of 3 witnesses are separated from the third", {0, 1, 2}, three, two_one},
        {"two_two", "4 witnesses are separated, 2 on each side", {0, 1, 2, 3}, four, two_two},
        {"one_one_one", "3 witnesses are separated from each other", {0, 1, 2}, three, one_one_one},
        {"rich_minority",
         "as `two_one`, and the single witness mines ten times as fast as the other two together",
         {0, 1, 2},
         three,
         rich_minority},
        {"witnesses_down",
         "all 3 witnesses lose power and restart",
         {0, 1, 2, 3, 4},
         three,
         witnesses_down},
        {"named_offline",
         "a second witness is appointed while it is offline, and then starts",
         {0, 1, 2},
         one,
         named_offline},
        {"votes_twice",
         "the network splits, and 1 of 4 witnesses votes in both parts",
         {0, 1, 2, 3, 3},
         four,
         votes_twice},
        {"votes_for_both",
         "1 of 4 witnesses mines two blocks for each checkpoint and votes for both",
         {0, 1, 2, 3},
         four,
         votes_for_both},
        {"from_backup",
         "the network splits, and 1 of 4 witnesses is restored or rolled back in the other part",
         {0, 1, 2, 3, 4},
         four,
         from_backup},
        {"malicious_admin",
         "1 of 3 admins tries to stop the network and to act for others, during a split and while "
         "a "
         "witness is down",
         {0, 1, 2, 3},
         three_admins,
         malicious_admin},
        {"votes_left_out",
         "a miner with 60 % of the hash rate puts no votes into its blocks",
         {0, 1, 2, 3},
         three,
         votes_left_out},
        {"checkpoints_overridden",
         "a miner with 60 % of the hash rate mines a competing block for each checkpoint that has "
         "votes",
         {0, 1, 2, 3},
         three,
         checkpoints_overridden},
        {"rewritten",
         "a miner with 75 % of the hash rate replaces as many blocks as it can",
         {0, 1, 2, 3},
         three,
         rewritten},
        {"undisturbed", "none", {0, 1, 2}, three, undisturbed},
    };
}

}  // namespace

const std::vector<Scenario>& scenarios() {
    static const auto all = [] {
        auto list = witness_scenarios();
        std::ranges::move(leader_scenarios(), std::back_inserter(list));
        std::ranges::move(organisation_scenarios(), std::back_inserter(list));
        std::ranges::move(site_scenarios(), std::back_inserter(list));
        list.push_back(admin_steps_scenario());
        list.push_back(writing_in_splits_scenario());
        return list;
    }();
    return all;
}

Measurements run_scenario(const Scenario& scenario, const Participants& participants,
                          const Genesis& genesis, std::uint64_t seed) {
    ScenarioRun run{scenario, participants, genesis, seed};
    scenario.script(run);
    run.finish();
    return run.measurements();
}

}  // namespace sim
