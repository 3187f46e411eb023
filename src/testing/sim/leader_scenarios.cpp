// SPDX-License-Identifier: Apache-2.0
// In these scenarios, messages usually take up to 150 ms, and arrive once and in order, as with
// TCP.  Time is virtual, so a limit for a wait gives the same result on every machine.
#include "sim/leader_scenarios.hpp"

#include <algorithm>
#include <numeric>
#include <string>

#include "contract/parts.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/trails/head.hpp"
#include "sim/leader_attackers.hpp"
#include "sim/scenario_run.hpp"
#include "testnet/testnet.hpp"

namespace sim {

namespace {

constexpr ScenarioRun::NodeIndex kBadLeader = 4;  // it is not a witness
constexpr std::int64_t kAbuseTime = 3 * kMinutes;
/// A transaction is final within this time although a leader fails.  Most of it allows for bad luck
/// in the search for a nonce, which takes 2.5 seconds on average.
constexpr std::int64_t kReplacedWithin = 60 * kSeconds;

void start_with_tcp(ScenarioRun& run) {
    run.network().set_reliable_links(150 * kMilliseconds);
    run.start();
}

bool has_leaders(ScenarioRun& run) {
    return chain::has_follow_ups(run.network().node(0).view().tip->rules);
}

void expect(ScenarioRun& run, bool condition, const std::string& fault) {
    if (!condition) run.network().checker().add_fault(fault);
}

void expect_no_failed_leader(ScenarioRun& run) {
    expect(run, run.all_honest([](const auto& view) { return view.failed_leaders.empty(); }),
           "An honest leader was judged to have failed.");
}

/// Starts the network, and lets it elect its first leader before anything is measured.
void start_and_elect(ScenarioRun& run) {
    start_with_tcp(run);
    run.run_until("a transaction is final", [&] { return !run.measurements().to_final.empty(); });
    run.run_until("nothing is pending", [&] { return run.is_settled(); });
    run.measurements() = {};
}

void start_load(ScenarioRun& run, std::int64_t interval) {
    start_and_elect(run);
    run.set_submission_interval(interval);
    run.run_until("the load begins", [&] { return !run.is_settled(); });
}

void lone_writes(ScenarioRun& run) {
    // The same four nodes have users, however many witnesses there are.
    for (ScenarioRun::NodeIndex index = 4; index < run.network().size(); ++index)
        run.remove_users(index);
    start_and_elect(run);
    run.run_for(100 * kSeconds);
    run.finish();
    expect_no_failed_leader(run);
}

void steady_load(ScenarioRun& run) {
    start_load(run, 200 * kMilliseconds);
    run.run_for(kMinutes);
    run.finish();
    expect_no_failed_leader(run);
}

/// A round of votes takes longer than the timeouts of a fast network.
void slow_links(ScenarioRun& run) {
    run.network().set_reliable_links(3 * kSeconds);
    run.set_submission_interval(kSeconds);
    run.start();
    run.run_for(4 * kMinutes);
    const auto& measured = run.measurements();
    expect(run, !has_leaders(run) || 3 * measured.to_final.size() > 2 * measured.to_block.size(),
           "Too few transactions became final while the load lasted.");
}

/// The parameters allow 256 transactions per second in version 2, and half of that in
/// version 1.
void overload(ScenarioRun& run) {
    start_load(run, kMilliseconds);
    run.run_for(3 * kSeconds);
    expect(run, run.network().node(0).view().pending_count > 512, "The network has kept up.");
    run.finish();
    expect_no_failed_leader(run);
}

/// The leader loses power up to 300 ms after a transaction was submitted at another node.
void leader_killed(ScenarioRun& run) {
    auto& network = run.network();
    for (ScenarioRun::NodeIndex index = 0; index < network.size(); ++index) run.remove_users(index);
    start_with_tcp(run);
    for (int round = 0; round < 6; ++round) {
        run.run_for(network.random().between(20 * kSeconds, 30 * kSeconds));
        ScenarioRun::NodeIndex leader = 0;
        while (run.wallet_id(leader) != network.node(0).view().tip->miner_wallet) ++leader;
        const auto user = (leader + 1) % network.size();
        run.submit_as_user(user);
        run.run_for(round % 2 == 0 ? 0 : network.random().between(0, 300));
        run.crash(leader);
        run.run_until("the transaction is final", [&] { return run.is_settled(); });
        run.restart(leader);
    }
    run.run_for(30 * kSeconds);
    run.finish();
    expect(run,
           !has_leaders(run) || std::ranges::max(run.measurements().to_final) < kReplacedWithin,
           "A dead leader was not replaced in time.");
}

/// The attacker has a fifth of the hash rate, and searches whenever it does not lead.
void abuse_lead(ScenarioRun& run) {
    run.mark_attacker(kBadLeader);
    run.network().make_impatient(kBadLeader);
    start_with_tcp(run);
    run.run_for(kAbuseTime);
    run.finish();
    if (!has_leaders(run)) return;
    expect(run, std::ranges::max(run.measurements().to_final) < kReplacedWithin,
           "A bad leader was not replaced in time.");
    bool is_reported = false;
    for (ScenarioRun::NodeIndex index = 0; index < kBadLeader; ++index)
        for (const auto& failed : run.network().node(index).view().failed_leaders)
            is_reported = is_reported || failed.wallet == run.wallet_id(kBadLeader);
    expect(run, is_reported, "No node reports the bad leader.");
}

void leader_censors(ScenarioRun& run) {
    const CensoringLeader attacker{run.network().node(kBadLeader)};
    abuse_lead(run);
}

/// Only one witness has users, and its only honest peer must tell the others.
void leader_censors_remote(ScenarioRun& run) {
    for (const ScenarioRun::NodeIndex index : {1U, 2U, 3U}) run.remove_users(index);
    run.network().schedule(3 * kSeconds, [&run] {
        for (const ScenarioRun::NodeIndex index : {2U, 3U}) run.network().disconnect(0, index);
    });
    leader_censors(run);
}

void leader_races(ScenarioRun& run) {
    CensoringLeader attacker{run.network().node(kBadLeader)};
    run.network().schedule(kSeconds, [&] { attacker.race(run.network()); });
    abuse_lead(run);
}

void leader_withholds(ScenarioRun& run) {
    auto& node = run.network().node(kBadLeader);
    node.on_nonce = [&node](const chain::Draft& draft) {
        if (!draft.is_follow_up) node.add_mined_block(testnet::make_block(draft, node.signer()));
    };
    abuse_lead(run);
}

void leader_equivocates(ScenarioRun& run) {
    const EquivocatingLeader attacker{run.network(), run.network().node(kBadLeader)};
    abuse_lead(run);
    run.measurements().attacks = attacker.pairs();
}

void plan_switch(ScenarioRun& run, std::int64_t version) {
    const auto changes = base::Json::object({{"protocol_version", version}});
    run.submit(0,
               base::Json::object({{"action", "set_params"}, {"after", 64}, {"changes", changes}}));
    run.run_for(30 * kSeconds);
}

void wait_for_final_version(ScenarioRun& run, std::int64_t version) {
    run.run_until("version " + std::to_string(version) + " is final", [&] {
        return run.all_honest(
            [&](const auto& view) { return view.final->rules.version == version; });
    });
}

/// One node loses power as soon as it has the first block with trails.
void switch_under_load(ScenarioRun& run) {
    constexpr ScenarioRun::NodeIndex kCrashing = 3;
    const auto state_of = [&](ScenarioRun::NodeIndex index) {
        return run.network().node(index).view().tip->state;
    };
    run.remove_users(kCrashing);
    start_load(run, kSeconds);
    plan_switch(run, 3);
    run.run_until("trails begin",
                  [&] { return ledger::read_trails_beginning(state_of(kCrashing)).has_value(); });
    run.crash(kCrashing);
    run.run_for(10 * kSeconds);
    run.restart(kCrashing);
    wait_for_final_version(run, 3);
    run.run_for(20 * kSeconds);
    run.finish();
    const auto state = state_of(0);
    expect(run,
           ledger::read_trail_head(state, "courses").count ==
               std::ssize(state.collection("courses")),
           "Courses are only added, but their trail does not have one entry for each.");
}

/// The seeds take turns: no part has two thirds, one part has them, or only one part knows the
/// plan.
void switch_in_split(ScenarioRun& run) {
    const auto variant = run.seed() % 3;
    start_with_tcp(run);
    run.run_for(30 * kSeconds);
    if (variant != 2) plan_switch(run, 2);
    run.split({0, 0, variant == 1 ? 0 : 1, 1});
    if (variant == 2) plan_switch(run, 2);
    run.run_until("one part has version 2", [&] { return has_leaders(run); });
    run.run_for(2 * kMinutes);
    run.heal_split();
    wait_for_final_version(run, 2);
    run.run_for(kMinutes);
}

/// Registers the contract `office`, whose only function is a copy of `add_course`.
void register_in_parts(ScenarioRun& run) {
    using base::Json;
    const auto state = run.network().node(0).view().tip->state;
    const auto version =
        *base::parse_json(*state.get({"functions", "add_course"}))->find("version");
    auto function =
        *base::parse_json(*state.get({"functions", "add_course@" + base::write_json(version)}));
    for (const char* member : {"contract", "height", "token", "version"}) function.erase(member);
    function.set("name", "copy");
    function.set("collections", Json::Array{});
    const auto source = Json::object({{"source", ""}});
    const auto described =
        Json::object({{"collections", Json::object()},
                      {"functions", Json::object({{"copy", contract::identify_part(function)}})},
                      {"name", "office"}});
    for (const auto& part : {source, described, function})
        run.submit(0, Json::object({{"action", "contract.upload"}, {"part", part}}));
    const auto payload =
        Json::object({{"iat", 0},
                      {"name", "office"},
                      {"parts", Json::Array(1, contract::identify_part(described))},
                      {"source", base::hex(base::sha256(""))},
                      {"source_parts", Json::Array(1, contract::identify_part(source))},
                      {"version", 1}});
    const auto token = jose::sign_token(*run.participants().keys.at(0), jose::Typ::contract,
                                        base::write_json(payload));
    run.submit(0, Json::object({{"action", "contract.register"}, {"token", token}}));
}

/// Both halves of the network switch on a branch of their own.  One registers a contract in parts,
/// and one of its nodes loses power as soon as it has that block.
void switch_to_parts(ScenarioRun& run) {
    constexpr ScenarioRun::NodeIndex kCrashing = 1;
    const auto has_office = [](const ledger::State& state) {
        return ledger::find_contract(state, "office").has_value();
    };
    run.remove_users(kCrashing);
    start_with_tcp(run);
    plan_switch(run, 4);
    run.split({0, 0, 1, 1});
    run.run_until("both halves have version 4", [&] {
        return run.all_honest([](const auto& view) { return view.tip->rules.version == 4; });
    });
    register_in_parts(run);
    run.run_until("one half has the contract",
                  [&] { return has_office(run.network().node(kCrashing).view().tip->state); });
    run.crash(kCrashing);
    run.run_for(10 * kSeconds);
    run.restart(kCrashing);
    run.heal_split();
    wait_for_final_version(run, 4);
    // The other branch can have more work before it reaches the switch.  The uploads are invalid
    // there, so the node reports them as lost, and the admin sends them again.
    if (const auto& view = run.network().node(0).view();
        !view.lost->empty() && !has_office(view.tip->state))
        register_in_parts(run);
    run.run_until("the contract is final", [&] {
        return run.all_honest([&](const auto& view) { return has_office(view.final->state); });
    });
}

constexpr std::int64_t kLeaderDifficulty = 128;

}  // namespace

Scenario scenario_of_witnesses(std::size_t witnesses) {
    std::vector<std::size_t> wallets(witnesses);
    std::iota(wallets.begin(), wallets.end(), 0U);
    return {"lone_writes",
            "none; a transaction about every 10 seconds",
            wallets,
            {witnesses, true, kLeaderDifficulty},
            lone_writes};
}

std::vector<Scenario> leader_scenarios() {
    const GenesisOptions four{4, true, kLeaderDifficulty};
    auto small_blocks = four;
    small_blocks.params.block_entries_max = 256;
    const std::vector<std::size_t> honest{0, 1, 2, 3};
    const std::vector<std::size_t> with_attacker{0, 1, 2, 3, kBadLeader};
    return {
        scenario_of_witnesses(4),
        {"steady_load", "none; 5 transactions per second", honest, four, steady_load},
        {"slow_links", "messages take up to 3 seconds, under steady load", honest, four,
         slow_links},
        {"overload", "users submit more than the blocks can take", honest, small_blocks, overload},
        {"leader_killed", "the leader loses power, six times", honest, four, leader_killed},
        {"leader_censors", "a leader leaves out all transactions", with_attacker, four,
         leader_censors},
        {"leader_censors_remote", "the same, and users reach only one witness directly",
         with_attacker, four, leader_censors_remote},
        {"leader_races", "a leader leaves out all transactions, and adds 16 blocks per second",
         with_attacker, four, leader_races},
        {"leader_withholds", "a leader adds no follow-up blocks", with_attacker, four,
         leader_withholds},
        {"leader_equivocates", "a leader sends different checkpoints to two halves of the network",
         with_attacker, four, leader_equivocates},
        {"switch_in_split", "version 2 begins while the network is split", honest, four,
         switch_in_split, true},
        {"switch_under_load", "version 3 begins under load, and a node loses power then", honest,
         with_version(four, 2), switch_under_load, true},
        {"switch_to_parts", "version 4 begins in a split, and a node loses power at a registration",
         honest, with_version(four, 3), switch_to_parts, true},
    };
}

}  // namespace sim
