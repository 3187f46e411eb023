// SPDX-License-Identifier: Apache-2.0
#include "sim/organisation_scenarios.hpp"

#include <functional>
#include <string>
#include <utility>

#include "ledger/organisations/organisation.hpp"
#include "sim/scenario_run.hpp"
#include "testnet/testnet.hpp"

namespace sim {

namespace {

using base::Json;

/// The steps that the scenarios share.
class Consortium {
  public:
    using NodeIndex = ScenarioRun::NodeIndex;
    using Condition = std::function<bool(const ledger::State&)>;

    explicit Consortium(ScenarioRun& run) : run_{run} {}

    static Json act(const char* name, Json arguments) {
        arguments.set("action", name);
        return arguments;
    }
    static Json list(const Json& item) { return Json::Array(1, item); }
    [[nodiscard]] Json on(const char* action, NodeIndex index, Json more = Json::object()) const {
        more.set("wallet", base::text(run_.wallet_id(index)));
        return act(action, std::move(more));
    }
    [[nodiscard]] Json give(const char* action, NodeIndex index, const char* role) const {
        return on(action, index, Json::object({{"give", list(role)}, {"take", Json::Array{}}}));
    }
    static Json propose(const Json& action) {
        return act("propose_change", Json::object({{"actions", list(action)}}));
    }
    [[nodiscard]] std::string consent(NodeIndex index, const char* organisation,
                                      ledger::Post post = ledger::Post::staff) const {
        const auto& node = run_.network().node(index);
        return testnet::sign_staff(node.signer(), "staff", organisation, node.view().tip->network,
                                   {kStart}, post);
    }
    [[nodiscard]] Json create(const char* id, NodeIndex manager) const {
        return act("organisation.create",
                   Json::object({{"id", id},
                                 {"name", id},
                                 {"roles", Json::Array{"reads_students", "registrar"}},
                                 {"token", consent(manager, id, ledger::Post::first_manager)}}));
    }
    [[nodiscard]] ledger::Wallet wallet(const ledger::State& state, NodeIndex index) const {
        return ledger::find_wallet(state, run_.wallet_id(index)).value();
    }

    /// Submits the action, and waits until it is final on all honest nodes.
    base::EntryId apply(NodeIndex index, const Json& action) {
        const auto id = run_.network().node(index).submit(Json::Array(1, action));
        if (!id) fault("A node refused " + base::write_json(action).substr(0, 60));
        run_.run_until("the action is final", [&] {
            return !id ||
                   run_.all_honest([&](const auto& view) { return view.final->find_entry(*id); });
        });
        return id.value_or(base::EntryId{});
    }
    /// Nodes 0 and 1 are a majority of the admins.
    void apply_with_approval(const Json& action) {
        apply(1,
              act("approve_change", Json::object({{"change", apply(0, propose(action)).hex()}})));
    }
    void expect_refusal(NodeIndex index, const Json& action) {
        if (run_.network().node(index).submit(Json::Array(1, action)))
            fault("A node accepted " + base::write_json(action).substr(0, 120));
    }
    void expect(const std::string& what, const Condition& condition) {
        if (!run_.all_honest([&](const auto& view) { return condition(view.final->state); }))
            fault("It is not true that " + what + '.');
    }
    void fault(const std::string& text) { run_.network().checker().add_fault(text); }

  private:
    ScenarioRun& run_;
};

constexpr std::int64_t kSplitTime = 2 * kMinutes;

/// Nodes 1 and 4 manage alpha, and node 2 manages beta.  Node 4 is removed while it is cut off, and
/// uses its rights on its own branch meanwhile.
void manager_oversteps(ScenarioRun& run) {
    constexpr ScenarioRun::NodeIndex kRogue = 4;
    Consortium all{run};
    const auto manager = [&](ScenarioRun::NodeIndex index, bool is_manager) {
        return all.on("staff.set_manager", index, Json::object({{"manager", is_manager}}));
    };
    run.remove_users(kRogue);
    run.start();
    all.apply(0, all.create("alpha", 1));
    all.apply(0, all.create("beta", 2));
    all.apply(
        1, Consortium::act("staff.add", Json::object({{"roles", Json::Array{}},
                                                      {"token", all.consent(kRogue, "alpha")}})));
    all.apply(1, manager(kRogue, true));
    for (const auto& action :
         {all.give("staff.set_roles", 2, "reads_students"), all.on("staff.revoke", 2),
          manager(2, false), all.give("staff.set_roles", kRogue, "admin"),
          all.give("staff.set_roles", kRogue, "teacher"), all.on("staff.revoke", 1),
          all.give("set_roles", kRogue, "witness"), all.create("gamma", 3)})
        all.expect_refusal(kRogue, action);
    run.split({0, 0, 0, 0, 1});
    run.submit(1, manager(kRogue, false));
    run.submit(kRogue, all.give("staff.set_roles", kRogue, "reads_students"));
    run.submit(kRogue, manager(1, false));
    run.run_for(kSplitTime);
    run.heal_split();
    run.finish();
    all.expect("the removed manager has gained nothing", [&](const ledger::State& state) {
        return ledger::find_organisation(state, "alpha").value().managers ==
                   std::vector{run.wallet_id(1)} &&
               !all.wallet(state, kRogue).has_role("reads_students");
    });
}

/// Nodes 0 to 2 are the admins, node 3 manages alpha, and node 4 helps the admins.
void majority_against_one(ScenarioRun& run) {
    constexpr ScenarioRun::NodeIndex kVictim = 3;
    constexpr ScenarioRun::NodeIndex kHelper = 4;
    Consortium all{run};
    const ledger::PrivateValue secret{.transaction = {},
                                      .digest = {},
                                      .collections = {{"students", 1}},
                                      .organisations = {"alpha"},
                                      .first_collections = {"students"}};
    const auto gets_secret = [&](const ledger::State& state, ScenarioRun::NodeIndex index) {
        return ledger::may_give(run.wallet_id(kVictim), all.wallet(state, index), secret);
    };
    const auto answer = [](const char* action, int number) {
        return Consortium::act(action, Json::object({{"appointment", number}}));
    };
    run.remove_users(kHelper);
    run.start();
    all.apply_with_approval(all.create("alpha", kVictim));
    const auto& helper = run.network().node(kHelper);
    for (const auto& action :
         {all.give("set_roles", kVictim, "teacher"), all.on("revoke_wallet", kVictim),
          testnet::set_key(run.wallet_id(kVictim), helper.signer(), helper.view().tip->network,
                           {kStart}),
          all.give("staff.set_roles", kVictim, "reads_students")})
        all.expect_refusal(0, Consortium::propose(action));
    all.apply_with_approval(all.give("set_roles", 0, "reads_students"));
    const auto accept =
        Consortium::act("organisation.accept", Json::object({{"organisation", "alpha"}}));
    const auto take_role = all.give("staff.set_roles", kHelper, "reads_students");
    const auto appoint = Consortium::act(
        "organisation.appoint",
        Json::object({{"organisation", "alpha"},
                      {"token", all.consent(kHelper, "alpha", ledger::Post::manager)}}));
    all.apply_with_approval(appoint);
    for (const auto& action : {accept, take_role, answer("organisation.confirm", 1)})
        all.expect_refusal(kHelper, action);
    all.apply(kVictim, answer("organisation.cancel", 1));
    run.crash(kVictim);
    run.restart(kVictim);
    run.run_for(kMinutes);
    all.expect("the majority gets no value", [&](const ledger::State& state) {
        return !gets_secret(state, 0) && !gets_secret(state, kHelper);
    });
    all.apply_with_approval(appoint);
    all.apply(kVictim, answer("organisation.confirm", 2));
    all.apply(kHelper, accept);
    all.apply(kHelper, take_role);
    all.expect("the confirmed manager gets it",
               [&](const ledger::State& state) { return gets_secret(state, kHelper); });
}

/// Node 4 is revoked while only node 3 can reach it.
void revoked_in_split(ScenarioRun& run) {
    constexpr ScenarioRun::NodeIndex kRevoked = 4;
    Consortium all{run};
    run.mark_attacker(kRevoked);
    run.start();
    run.run_for(kMinutes);
    run.split({0, 0, 0, 1, 1});
    run.submit(0, all.on("revoke_wallet", kRevoked));
    run.run_for(kSplitTime);
    run.heal_split();
    run.run_for(kSplitTime);
    run.finish();
    all.expect("the wallet is revoked", [&](const ledger::State& state) {
        return all.wallet(state, kRevoked).revoked.has_value();
    });
    bool has_later_block = false;
    run.network().node(kRevoked).view().blocks.for_each([&](const auto&, const auto& block) {
        const auto own = ledger::find_wallet(block->state, run.wallet_id(kRevoked));
        has_later_block = has_later_block || (own && own->revoked);
    });
    if (has_later_block) all.fault("The revoked node has got a block after its revocation.");
}

}  // namespace

std::vector<Scenario> organisation_scenarios() {
    const auto open = with_version({.witnesses = 4, .witnesses_vote = true}, 3);
    auto three_admins = open;
    three_admins.admins = 3;
    auto closed = open;
    closed.is_closed = true;
    const std::vector<std::size_t> five{0, 1, 2, 3, 4};
    return {{"manager_oversteps",
             "a manager reaches for other staff and roles, and acts on after his removal", five,
             open, manager_oversteps, true},
            {"majority_against_one", "the admins try to read the values of one organisation", five,
             three_admins, majority_against_one, true},
            {"revoked_in_split", "a closed network revokes a wallet while it is split", five,
             closed, revoked_in_split, true}};
}

}  // namespace sim
