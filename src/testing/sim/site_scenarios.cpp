// SPDX-License-Identifier: Apache-2.0
#include "sim/site_scenarios.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "sim/scenario_run.hpp"

namespace sim {

namespace {

using SiteIndex = ScenarioRun::NodeIndex;

/// Node 0 accepts connections, and each other one with the given chance.  A generator of its own
/// leaves the other numbers of the seed as they are.
void draw_ports(ScenarioRun& run, std::int64_t open_one_in) {
    // A peer whose `identity` is lost would stay a stranger, which cannot happen with TCP.
    run.network().set_reliable_links(400 * kMilliseconds);
    Random random{~run.seed()};
    for (SiteIndex index = 0; index < run.network().size(); ++index) {
        run.network().node(index).has_roll_call = true;
        if (index > 0 && !random.one_in(open_one_in)) run.network().close_port(index);
    }
}

void report_unless(ScenarioRun& run, bool holds, const std::string& fault) {
    if (!holds) run.network().checker().add_fault(fault);
}

void wait_until_voting(ScenarioRun& run, SiteIndex index) {
    run.measurements().to_recover.push_back(run.run_until("the witness votes", [&] {
        return run.network().node(index).view().witness == engine::WitnessStatus::votes;
    }));
}

/// Node 3 lacks `votes.json` and becomes a witness while nobody submits.  With every other seed,
/// node 2 is off, and may have its votes.
void newcomer_without_votes(ScenarioRun& run) {
    constexpr SiteIndex kNewcomer = 3;
    draw_ports(run, 3);
    run.network().node(kNewcomer).last_vote.reset();
    run.start();
    run.stop_users();
    run.crash(kNewcomer);
    run.run_for(kMinutes);
    const bool is_one_off = run.seed() % 2 == 1;
    if (is_one_off) run.crash(2);
    run.submit(0, base::Json::object({{"action", "set_roles"},
                                      {"give", base::Json::Array{"witness"}},
                                      {"take", base::Json::Array{}},
                                      {"wallet", base::text(run.wallet_id(kNewcomer))}}));
    run.run_for(kMinutes);
    run.restart(kNewcomer);
    if (is_one_off) {
        run.network().expect_few_idle_blocks();
        run.restart(2);
    }
    wait_until_voting(run, kNewcomer);
    if (!is_one_off) run.network().expect_few_idle_blocks();
}

void restored_behind_nat(ScenarioRun& run) {
    constexpr SiteIndex kRestored = 3;
    draw_ports(run, 3);
    for (const SiteIndex index : {2U, 3U}) run.network().close_port(index);
    run.remove_users(kRestored);
    run.start();
    run.run_for(30 * kSeconds);
    auto& node = run.network().node(kRestored);
    const auto backup = node.storage.make_backup();
    run.run_for(kMinutes);
    run.crash(kRestored);
    node.storage.restore(backup);
    node.last_vote.reset();
    node.is_restored = true;
    run.restart(kRestored);
    wait_until_voting(run, kRestored);
}

/// The contracts refuse some of the users' actions, but never three in a row.
base::EntryId submit_accepted(ScenarioRun& run, SiteIndex index) {
    std::optional<base::EntryId> id;
    for (int attempt = 0; attempt < 3 && !id; ++attempt) id = run.submit_unmeasured(index);
    return id.value();
}

/// Stops these nodes, and starts them again.  Returns true if a new transaction at one of the
/// others has become final meanwhile.
bool survives_without(ScenarioRun& run, const std::set<SiteIndex>& stopped) {
    auto& network = run.network();
    for (const auto index : stopped) run.crash(index);
    std::vector<std::pair<SiteIndex, base::EntryId>> submitted;
    for (SiteIndex index = 0; index < network.size(); ++index)
        if (!stopped.contains(index)) submitted.emplace_back(index, submit_accepted(run, index));
    const bool survives = network.run_until(network.now() + 2 * kMinutes, [&] {
        return std::ranges::any_of(submitted, [&](const auto& one) {
            return network.node(one.first).view().final->find_entry(one.second) != nullptr;
        });
    });
    for (const auto index : stopped) run.restart(index);
    run.run_for(20 * kSeconds);
    run.run_until("all nodes agree again", [&] { return run.is_settled(); });
    return survives;
}

/// Compares the answer of each node with stopping each node, and then pairs until one is too many.
void may_fail(ScenarioRun& run) {
    auto& network = run.network();
    draw_ports(run, 2);
    run.start();
    run.stop_users();
    run.run_for(kMinutes);
    const auto said = network.node(0).view().sites->may_fail();
    report_unless(run,
                  run.all_honest([&](const auto& view) { return view.sites->may_fail() == said; }),
                  "The nodes disagree on how many may fail.");
    std::int64_t found = engine::kFailuresCountedMax;
    for (SiteIndex first = 0; first < network.size() && found > 0; ++first)
        if (!survives_without(run, {first})) found = 0;
    for (SiteIndex first = 0; first < network.size(); ++first)
        for (SiteIndex second = 0; second < first && found > 1; ++second)
            if (!survives_without(run, {first, second})) found = 1;
    report_unless(run, said == found,
                  "The nodes say that " + std::to_string(said.value_or(-1)) + " may fail, but " +
                      std::to_string(found) + " may.");
}

}  // namespace

std::vector<Scenario> site_scenarios() {
    constexpr std::int64_t kFirstDifficulty = 128;
    const GenesisOptions three{3, true, kFirstDifficulty};
    const GenesisOptions four{4, true, kFirstDifficulty};
    return {
        {"newcomer_without_votes",
         "a fourth witness lacks `votes.json`, and other nodes are behind NAT or off",
         {0, 1, 2, 3},
         three,
         newcomer_without_votes},
        {"restored_behind_nat",
         "1 of 4 witnesses is restored, and cannot connect to another one",
         {0, 1, 2, 3},
         four,
         restored_behind_nat},
        {"may_fail",
         "some of 4 witnesses are behind NAT, and nodes are stopped until finality stops",
         {0, 1, 2, 3},
         four,
         may_fail},
    };
}

}  // namespace sim
