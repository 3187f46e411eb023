// SPDX-License-Identifier: Apache-2.0
#include "sim/admin_steps.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "api/admission/stop_guard.hpp"
#include "ledger/members.hpp"
#include "ledger/witnesses.hpp"
#include "sim/scenario_run.hpp"
#include "testnet/testnet.hpp"

namespace sim {

namespace {

using base::Json;

constexpr std::size_t kAdminStepNodes = 5;
constexpr std::size_t kAdminStepSpareKeys = 3;
constexpr int kAdminRounds = 12;

/// Node 0 is that of the only admin.  It always runs, and keeps its wallet and its key.
class AdminSteps {
  public:
    using NodeIndex = ScenarioRun::NodeIndex;

    AdminSteps(ScenarioRun& run, bool forces) : run_{run}, forces_{forces} {
        for (NodeIndex index = 0; index < kAdminStepNodes; ++index) {
            wallets_.push_back(run.wallet_id(index));
            run.remove_users(index);
        }
    }

    void play() {
        run_.start();
        run_.run_for(kMinutes);
        for (int round = 0; round < kAdminRounds && run_.network().checker().faults().empty();
             ++round) {
            if (round == 0 || random().one_in(3)) switch_node(draw_other_node());
            if (take_step()) require_finality();
        }
    }

  private:
    Random& random() { return run_.network().random(); }
    Node& node(NodeIndex index) { return run_.network().node(index); }
    const chain::ValidBlock& tip() { return *node(0).view().tip; }
    NodeIndex draw_other_node() { return 1 + random().index_below(kAdminStepNodes - 1); }

    /// Starts a node, or stops it if the network can do without it.
    void switch_node(NodeIndex index) {
        if (!node(index).up())
            run_.restart(index);
        else if (works_without(index))
            run_.crash(index);
        run_.run_for(kMinutes);
        require_finality();
    }

    /// Requires: the list of witnesses has settled.
    bool works_without(NodeIndex stopped) {
        std::size_t votes = 0;
        bool has_miner = false;
        for (NodeIndex index = 0; index < kAdminStepNodes; ++index) {
            const auto wallet = ledger::find_wallet(tip().state, wallets_[index]).value();
            if (index == stopped || !node(index).up() || wallet.revoked) continue;
            has_miner = has_miner || wallet.has_role("miner");
            if (std::ranges::binary_search(tip().finality.voters, wallet.key.id())) ++votes;
        }
        // The last witness stays in the list without its role, and can have an old key.
        return has_miner && ledger::two_thirds(votes, tip().finality.voters.size());
    }

    [[nodiscard]] Json set_role(NodeIndex index, const char* role, bool gives) const {
        const Json::Array roles(1, role);
        return Json::object({{"action", "set_roles"},
                             {"give", gives ? roles : Json::Array{}},
                             {"take", gives ? Json::Array{} : roles},
                             {"wallet", base::text(wallets_[index])}});
    }

    Json draw_action() {
        const auto kind = random().between(1, 6);
        const auto index = kind == 1 ? draw_other_node() : random().index_below(kAdminStepNodes);
        const auto wallet = ledger::find_wallet(tip().state, wallets_[index]).value();
        if (kind == 1 || wallet.revoked)
            return Json::object({{"action", wallet.revoked ? "restore_wallet" : "revoke_wallet"},
                                 {"wallet", base::text(wallet.id)}});
        const char* role = kind == 2 ? "miner" : "witness";
        return set_role(index, role, !wallet.has_role(role));
    }

    /// Returns false if the guard or the rules have refused everything.
    bool take_step() {
        switch (random().between(1, 6)) {
            case 1: return replace_key(draw_other_node());
            case 2: return submit({draw_action(), draw_action()});
            case 3: {  // the second transaction does not wait for the first
                const bool first = submit(Json::Array(1, draw_action()));
                return submit(Json::Array(1, draw_action())) || first;
            }
            default: return submit(Json::Array(1, draw_action()));
        }
    }

    bool submit(Json::Array actions) {
        if (random().one_in(3))
            actions = Json::Array(
                1, Json::object({{"action", "propose_change"}, {"actions", std::move(actions)}}));
        auto& admin = node(0);
        const auto token = admin.sign_actions(admin.signer(), std::move(actions));
        api::NodeInfo info;
        info.wallet = base::text(admin.signer().key().id());
        const auto tx = ledger::parse_tx(token).value();
        if (!forces_ && !api::find_network_stop(tx, {}, admin.view(), info).empty()) return false;
        return admin.submit_token(token);
    }

    /// The node restarts with both keys when a block has the change, as KEYS.md describes.
    bool replace_key(NodeIndex index) {
        const auto& keys = run_.participants().keys;
        const auto old_key = node(index).signer().key().id();
        // A node has only one old key.
        if (next_key_ == keys.size() || old_key.hash != wallets_[index].hash) return false;
        auto& key = *keys[next_key_];
        if (!submit(
                Json::Array(1, testnet::set_key(wallets_[index], key, tip().network, {kStart}))))
            return false;
        ++next_key_;
        run_.run_until("a block with the new key", [&] {
            return run_.all_honest([&](const engine::View& view) {
                return !ledger::find_wallet_by_key(view.tip->state, old_key);
            });
        });
        const bool was_up = node(index).up();
        if (was_up) run_.crash(index);
        node(index).install_key(key);
        if (was_up) run_.restart(index);
        return true;
    }

    /// Waits until the list of witnesses has settled, and lets it make a transaction final.
    void require_finality() {
        const auto wait = [this] {
            run_.run_until("everything is final after an allowed step", [this] {
                const auto& finality = tip().finality;
                return tip().last_transaction <= finality.final &&
                       finality.witnesses_changed <= finality.final && run_.is_settled();
            });
        };
        wait();
        if (!run_.network().checker().faults().empty()) return;
        run_.submit(0, set_role(0, "clerk", true));
        run_.submit_as_user(0);
        wait();
    }

    ScenarioRun& run_;
    bool forces_;
    std::vector<base::WalletId> wallets_;
    std::size_t next_key_ = kAdminStepNodes;
};

}  // namespace

Scenario admin_steps_scenario() {
    return {.name = "admin_steps",
            .description = "an admin changes roles, wallets and keys while nodes are off",
            .wallets = {0, 1, 2, 3, 4},
            .genesis = {.witnesses = 3, .witnesses_vote = true, .wallets_max = kAdminStepNodes},
            .script = [](ScenarioRun& run) { AdminSteps{run, false}.play(); },
            .spare_keys = kAdminStepSpareKeys};
}

void force_admin_steps(ScenarioRun& run) { AdminSteps{run, true}.play(); }

}  // namespace sim
