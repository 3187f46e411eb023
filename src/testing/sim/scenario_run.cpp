// SPDX-License-Identifier: Apache-2.0
#include "sim/scenario_run.hpp"

#include <algorithm>
#include <utility>

#include "ledger/vote.hpp"

namespace sim {

using base::Json;

namespace {

constexpr std::int64_t kWaitMax = 10 * kMinutes;
constexpr std::int64_t kScenarioSettleMax = 15 * kMinutes;
constexpr std::int64_t kCatchUp = 30 * kSeconds;
constexpr std::int64_t kReconnect = 10 * kSeconds;  // until a node has tried a lost peer again

}  // namespace

ScenarioRun::ScenarioRun(const Scenario& scenario, const Participants& participants,
                         const Genesis& genesis, std::uint64_t seed)
    : participants_{participants},
      seed_{seed},
      first_height_{std::ssize(genesis.blocks)},
      network_{participants, genesis, scenario.genesis, seed} {
    for (const auto wallet : scenario.wallets) {
        const auto index = network_.add_node(wallet);
        network_.node(index).alone = true;  // a node that is separated from all others mines too
        network_.node(index).clock.offset = network_.random().between(-2 * kSeconds, 2 * kSeconds);
    }
    network_.on_step = [this](NodeIndex index) { on_step(index); };
}

void ScenarioRun::mark_attacker(NodeIndex index) {
    attackers_.insert(index);
    network_.allow_equivocation(index);
}

void ScenarioRun::start() {
    for (NodeIndex index = 0; index < network_.size(); ++index) network_.start(index, kSeconds);
    submitting_ = true;
    schedule_submission();
}

std::vector<ScenarioRun::NodeIndex> ScenarioRun::running_honest_nodes() const {
    std::vector<NodeIndex> nodes;
    for (NodeIndex index = 0; index < network_.size(); ++index)
        if (!attackers_.contains(index) && network_.node(index).up()) nodes.push_back(index);
    return nodes;
}

void ScenarioRun::schedule_submission() {
    network_.schedule(network_.random().between(5, 15) * submission_interval_ / 10, [this] {
        if (!submitting_) return;
        auto nodes = running_honest_nodes();
        std::erase_if(nodes, [this](NodeIndex index) {
            return without_users_.contains(index) || accusers_.contains(index) ||
                   (restarted_at_.contains(index) &&
                    network_.now() < restarted_at_[index] + kCatchUp);
        });
        if (!nodes.empty()) {
            const auto last = static_cast<std::int64_t>(nodes.size()) - 1;
            const auto index = nodes[static_cast<std::size_t>(network_.random().between(0, last))];
            submit_as_user(index);
        }
        schedule_submission();
    });
}

std::optional<base::EntryId> ScenarioRun::submit_unmeasured(NodeIndex index) {
    return network_.node(index).submit(
        participants_.actions(static_cast<int>(index), ++submitted_[index]));
}

void ScenarioRun::submit_as_user(NodeIndex index) {
    const auto id = submit_unmeasured(index);
    if (id && measuring_) pending_[index].push_back({*id, network_.now()});
}

void ScenarioRun::on_step(NodeIndex index) {
    submit_evidence(index);
    if (const auto after = after_step_.find(index); after != after_step_.end()) after->second();
    // An attacker may just have caused further steps, which replace the view.
    const auto& view = network_.node(index).view();
    for (auto& pending : pending_[index]) {
        if (pending.in_block || view.tip->find_entry(pending.id) == nullptr) continue;
        pending.in_block = true;
        measurements_.to_block.push_back(network_.now() - pending.since);
    }
    if (final_[index] == view.final->id()) return;
    final_[index] = view.final->id();
    std::erase_if(equivocators_, [&](const auto& equivocator) {
        const auto& [key, since] = equivocator;
        if (ledger::find_wallet_by_key(view.final->state, key)->has_role("witness")) return false;
        measurements_.to_exclude.push_back(network_.now() - since);
        accusers_.clear();
        return true;
    });
    std::erase_if(pending_[index], [&](const PendingTransaction& pending) {
        if (view.final->find_entry(pending.id) == nullptr) return false;
        measurements_.to_final.push_back(network_.now() - pending.since);
        return true;
    });
}

void ScenarioRun::submit_evidence(NodeIndex index) {
    if (attackers_.contains(index)) return;
    for (const auto& [one, two] : network_.node(index).view().equivocations) {
        if (!noticed_.emplace(index, one).second) continue;
        const auto key = ledger::parse_vote(one)->jws.kid;
        equivocators_.try_emplace(key, network_.now());
        const Json votes{Json::Array{one, two}};
        network_.schedule(network_.random().between(0, 30) * kSeconds, [this, index, key, votes] {
            const auto& node = network_.node(index);
            if (!node.up()) return;
            const auto wallet = ledger::find_wallet_by_key(node.view().tip->state, key);
            if (!wallet || !wallet->has_role("witness")) return;
            // Several operators submit evidence.  If another one's enters a block first, this
            // transaction becomes invalid, and with it all later ones of the same wallet.  So users
            // do not submit here until the witness has lost its role.
            accusers_.insert(index);
            const auto evidence = Json::object({{"action", "evidence"}, {"votes", votes}});
            static_cast<void>(network_.node(index).submit(std::vector<Json>(1, evidence)));
        });
    }
}

void ScenarioRun::split(std::vector<int> groups) {
    pending_.clear();
    measuring_ = false;
    network_.split(std::move(groups));
}

bool ScenarioRun::all_honest(const std::function<bool(const engine::View&)>& condition) const {
    return std::ranges::all_of(running_honest_nodes(), [&](NodeIndex index) {
        return condition(network_.node(index).view());
    });
}

void ScenarioRun::measure_recovery(const std::function<void()>& end_failure) {
    const auto before = network_.checker().final()->height();
    end_failure();
    measurements_.to_recover.push_back(run_until("a new final block at every honest node", [&] {
        return all_honest([&](const auto& view) { return view.final->height() > before; });
    }));
    measuring_ = true;
}

void ScenarioRun::heal_split() {
    measure_recovery([this] { network_.heal(kReconnect); });
}

std::int64_t ScenarioRun::run_until(const std::string& expected,
                                    const std::function<bool()>& condition) {
    const auto since = network_.now();
    if (!network_.run_until(since + kWaitMax, condition))
        network_.checker().add_fault("Did not happen within ten minutes: " + expected + '.');
    return network_.now() - since;
}

void ScenarioRun::crash(NodeIndex index) {
    pending_.erase(index);
    network_.crash(index);
}

void ScenarioRun::restart(NodeIndex index) {
    restarted_at_[index] = network_.now();
    network_.start(index, kReconnect);
}

void ScenarioRun::submit(NodeIndex index, const Json& action) {
    if (!network_.node(index).submit(std::vector<Json>(1, action)))
        network_.checker().add_fault("A node refused this action: " +
                                     base::write_json(action).substr(0, 60));
}

base::WalletId ScenarioRun::wallet_id(NodeIndex index) const {
    return {network_.node(index).signer().key().id().hash};
}

bool ScenarioRun::is_settled() const {
    const auto nodes = running_honest_nodes();
    const auto tip = network_.node(nodes.front()).view().tip->id();
    return std::ranges::all_of(nodes, [&](NodeIndex index) {
        const auto& view = network_.node(index).view();
        return view.tip->id() == tip && view.pending_count == 0 && !view.finality_pending;
    });
}

void ScenarioRun::finish() {
    if (std::exchange(finished_, true)) return;
    submitting_ = false;
    if (!network_.run_until(network_.now() + kScenarioSettleMax, [this] { return is_settled(); })) {
        std::string text = "The honest nodes did not agree on one final chain:";
        for (const auto index : running_honest_nodes())
            text += " [" + describe(network_.node(index).view()) + ']';
        network_.checker().add_fault(text);
    }
    check_end();
}

void ScenarioRun::check_end() {
    auto& checker = network_.checker();
    for (const auto index : running_honest_nodes()) {
        const auto& node = network_.node(index);
        measurements_.deepest = std::max(measurements_.deepest, node.deepest());
        for (const auto& why : node.disconnects())
            checker.add_fault("An honest node disconnected a peer: rule " + why);
        if (!pending_[index].empty()) checker.add_fault("A transaction did not become final.");
    }
    const auto& view = network_.node(running_honest_nodes().front()).view();
    for (NodeIndex index = 0; index < network_.size(); ++index)
        measurements_.mined += network_.node(index).blocks_mined();
    measurements_.height = view.tip->height().value;
    measurements_.lost = measurements_.mined - (measurements_.height - first_height_);
    measurements_.final = view.final->height().value;
    measurements_.head = view.tip->id().hex();
    measurements_.faults = checker.faults();
}

}  // namespace sim
