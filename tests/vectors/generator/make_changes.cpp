// SPDX-License-Identifier: Apache-2.0
// Networks with several admins: actions that need approval, and changes that admins propose and
// approve.
#include "approvals.hpp"
#include "functions.hpp"
#include "network.hpp"

namespace vectors {

namespace {

Json action_named(const char* action) { return Json::object({{"action", action}}); }
Json raise_interval() { return set_params(json(R"({"interval_seconds":9})")); }
Json withdraw(const std::string& proposal) { return on_change("withdraw_change", proposal); }

struct ChangeCase {
    const char* name;
    Rule rule;
    const char* who;
    std::vector<Json> actions;
};
void add_change_cases(VectorFiles& out, const Network& net, const std::vector<ChangeCase>& cases) {
    for (const auto& [name, rule, who, actions] : cases)
        add_refused_entry(out, name, rule, net, net.try_tx(who, actions));
}

void add_important_actions(VectorFiles& out) {
    const auto net = three_admins();
    const auto retire = Json::object({{"action", "retire_function"}, {"name", "note"}});
    auto odd_roles = net.admit("dave", {});
    odd_roles.set("roles", json(R"(["x",1,"miner"])"));
    for (const auto& [name, action] : std::vector<std::pair<std::string, Json>>{
             {"set_params", raise_interval()},
             {"register_wallet of a miner", net.admit("dave", {"miner"})},
             {"register_wallet of a reader", net.admit("dave", {"reads_grades", "registrar"})},
             {"set_roles gives witness", set_roles("carol", {"witness"})},
             {"set_roles gives a role that the wallet has", set_roles("alice", {"miner"})},
             {"set_roles gives the role reads_", set_roles("carol", {"reads_"})},
             {"set_roles takes miner", set_roles("alice", {}, {"miner"})},
             {"set_roles takes a role that the wallet lacks", set_roles("carol", {}, {"admin"})},
             {"revoke_wallet of an admin", wallet_action("revoke_wallet", "bob")},
             {"revoke_wallet of the sender", wallet_action("revoke_wallet", "founder")},
             {"set_key of another wallet", set_key(net, "carol", "dave")},
             {"register_function", register_function(note_payload(2))},
             {"retire_function", retire},
             {"restore_wallet", wallet_action("restore_wallet", "carol")},
             {"register_function without its argument", action_named("register_function")},
             {"set_key without its arguments", action_named("set_key")},
             {"register_wallet with invalid roles", odd_roles}})
        add_refused_entry(out, "one of three admins: " + name, "5.19", net,
                          net.try_tx("founder", {action}));
    auto alone = net;
    alone.mine({alone.tx("founder", {alone.admit("dave", {"registrar"}),
                                     set_roles("carol", {"teacher"}, {"reads_grades"}),
                                     set_key(alone, "founder", "erin")}),
                alone.tx("bob", {wallet_action("revoke_wallet", "dave")}),
                alone.tx("carol", {set_key(alone, "carol", "frank")})});
    add_valid_chain(out, "what one of three admins can do alone", alone);
    auto early = net.back_to(1);
    early.mine({early.tx("founder", {raise_interval(), set_roles("carol", {"admin"})})});
    add_valid_chain(out, "block 2 needs no approval", early);
}

void add_one_admin(VectorFiles& out) {
    Network net;
    net.mine_to(2);
    const auto alice = net.admit("alice", {"admin"});
    const auto bob = net.admit("bob", {"admin"});
    add_refused_entry(out, "the only admin appoints two others", "5.19", net,
                      net.try_tx("founder", {alice, bob}));
    mine_action(net, "founder", propose({alice, bob}));
    out.require(!net.tip()->state.get({"open_changes", wallet_id("founder")}),
                "the only admin applies a change at once");
    add_valid_chain(out, "the only admin appoints two others with one change", net);
}

void add_proposals(VectorFiles& out) {
    const auto net = three_admins();
    const auto nothing = set_roles("carol", {});
    auto more = propose({nothing});
    more.set("x", 1);
    add_change_cases(
        out, net,
        {{"propose_change without actions", "5.03", "founder", {action_named("propose_change")}},
         {"propose_change with an unknown argument", "5.03", "founder", {more}},
         {"propose_change of no actions", "5.03", "founder", {propose({})}},
         {"propose_change of 65 actions", "5.03", "founder", {propose(Json::Array(65, nothing))}},
         {"propose_change of a string", "5.03", "founder", {propose({"set_params"})}},
         {"propose_change of a function", "5.03", "founder", {propose({note("x")})}},
         {"propose_change of a proposal", "5.03", "founder", {propose({propose({nothing})})}},
         {"propose_change of an approval", "5.03", "founder", {propose({approve("x")})}},
         {"propose_change of a withdrawal", "5.03", "founder", {propose({withdraw("x")})}},
         {"propose_change of evidence", "5.03", "founder", {propose({evidence("x", "y")})}},
         {"propose_change with another action", "5.03", "founder", {propose({nothing}), note("x")}},
         {"propose_change of an invalid action",
          "5.14",
          "founder",
          {propose({nothing, set_roles("dave", {})})}},
         {"propose_change by a wallet without the role", "5.02", "carol", {propose({nothing})}},
         {"order: propose_change is alone before its actions are valid",
          "5.03",
          "founder",
          {propose({set_roles("dave", {})}), note("x")}},
         {"order: fixed gas before the list of proposed actions",
          "5.04",
          "founder",
          {propose(Json::Array(13, action_named("register_function"))), note("x")}}});
    auto most = net;
    mine_action(most, "founder", propose(Json::Array(64, nothing)));
    add_valid_chain(out, "a change of 64 actions", most);
}

void add_approvals(VectorFiles& out) {
    auto net = three_admins();
    const auto change =
        mine_action(net, "founder", propose({set_roles("carol", {"witness"}), raise_interval()}));
    const auto with_id = [](const char* text) {
        return Json::object({{"action", "approve_change"}, {"change", text}});
    };
    auto capitals = *approve(change).find("change")->string();
    for (auto& c : capitals) c = static_cast<char>(c >= 'a' ? c - 32 : c);
    add_change_cases(
        out, net,
        {{"approve_change by the proposer", "5.21", "founder", {approve(change)}},
         {"approve_change by a wallet without the role", "5.02", "carol", {approve(change)}},
         {"approve_change without its argument", "5.03", "bob", {action_named("approve_change")}},
         {"approve_change of a short id", "5.03", "bob", {with_id("00")}},
         {"approve_change of an id in upper case", "5.03", "bob", {with_id(capitals.c_str())}},
         {"approve_change of an unknown change", "5.20", "bob", {approve("x")}},
         {"approve_change with another action", "5.03", "bob", {approve(change), note("x")}},
         {"order: approve_change finds the change before it is alone",
          "5.20",
          "bob",
          {approve("x"), note("x")}},
         {"withdraw_change by another admin", "5.02", "bob", {withdraw(change)}},
         {"withdraw_change of an unknown change", "5.20", "bob", {withdraw("x")}}});
    auto invalid = net;
    mine_action(invalid, "alice", wallet_action("revoke_wallet", "carol"));
    add_refused_entry(out, "approve_change of an action that is no longer valid", "5.14", invalid,
                      invalid.try_tx("bob", {approve(change)}));
    auto withdrawn = net;
    withdrawn.mine({withdrawn.tx("founder", {note("x"), withdraw(change)})});
    add_valid_chain(out, "a change is withdrawn", withdrawn);
    add_refused_entry(out, "approve_change of a change that was withdrawn", "5.20", withdrawn,
                      withdrawn.try_tx("bob", {approve(change)}));
    mine_action(net, "bob", approve(change));
    const auto carol = ledger::find_wallet(net.tip()->state, {key("carol").id().hash});
    out.require(carol->has_role("witness"), "two of three admins have approved");
    add_valid_chain(out, "a change that two of three admins approve", net);
    add_refused_entry(out, "approve_change of a change that was applied", "5.20", net,
                      net.try_tx("alice", {approve(change)}));
}

/// Only the approvals of present admins count, and more than half of them must have approved.
/// A role or a key cannot be used for the protocol after the transaction that takes it away.
void add_late_authority(VectorFiles& out) {
    auto net = three_admins();
    const auto refuse_after = [&](const char* name, const Json& proposed, const Json& late) {
        auto proposing = net;
        const auto change = mine_action(proposing, "founder", propose({proposed}));
        auto signing = proposing;
        const auto approval = signing.tx("bob", {approve(change)});
        const auto block = proposing.block({approval, signing.tx("bob", {late})});
        add_refused_block(out, name, "5.02", proposing, block, {proposing.height() + 1, 1});
    };
    refuse_after("set_key with a key that the block has replaced", set_key(net, "bob", "dave"),
                 set_key(net, "bob", "erin"));
    refuse_after("an admin whom the block has revoked", wallet_action("revoke_wallet", "bob"),
                 net.admit("dave", {}));
    const auto removal = mine_action(net, "founder", propose({set_roles("alice", {}, {"admin"})}));
    mine_action(net, "bob", approve(removal));
    refuse_after("an admin whom the block has removed", set_roles("bob", {}, {"admin"}),
                 raise_interval());
}

void add_changing_admins(VectorFiles& out) {
    auto net = three_admins();
    const auto change = mine_action(net, "alice", propose({raise_interval()}));
    const auto removal = mine_action(net, "founder", propose({set_roles("alice", {}, {"admin"})}));
    mine_action(net, "bob", approve(removal));
    mine_action(net, "founder", approve(change));
    out.require(!net.tip()->state.get({"params", "next"}),
                "alice's approval does not count any more");
    add_refused_entry(out, "approve_change twice", "5.21", net,
                      net.try_tx("founder", {approve(change)}));
    auto two = net;
    mine_action(two, "bob", approve(change));
    add_valid_chain(out, "a change of a former admin", two);
    const auto bob = mine_action(net, "founder", propose({set_roles("bob", {}, {"admin"})}));
    mine_action(net, "bob", approve(bob));
    mine_action(net, "founder", approve(change));
    out.require(net.tip()->state.get({"params", "next"}).has_value(),
                "one approval is more than half of one");
    add_valid_chain(out, "an admin approves again after others have left", net);
}

/// After 90 days, the proposer can apply a change alone if no other admin has been active.
void add_absent_admins(VectorFiles& out) {
    constexpr auto kDays = 90 * kDay;
    auto net = three_admins();
    const auto change = net.tx("founder", {propose({set_roles("bob", {}, {"admin"})})});
    net.mine({change, net.tx("alice", {note("in the same block")})});
    auto active = net;
    mine_action(active, "alice", note("later"));
    active.mine({}, "founder", kDays);
    add_refused_entry(out, "an admin approves again, although another one is active", "5.21",
                      active, active.try_tx("founder", {approve(change)}));
    net.mine({}, "founder", kDays - 5);
    const auto again = net.try_tx("founder", {approve(change)});
    add_refused_block(out, "an admin approves again a second before 90 days", "5.21", net,
                      net.block({again}, {.after = 4}), {5, 0});
    net.mine({again});
    add_valid_chain(out, "an admin approves again after 90 days", net);
}

void add_old_changes(VectorFiles& out) {
    constexpr auto kDays = 120 * kDay;
    const auto numbered = [](int number) {
        return propose({set_params(Json::object({{"gap_max", number}}))});
    };
    auto net = three_admins();
    const auto first = net.tx("founder", {numbered(100)});
    net.mine({first, net.tx("founder", {numbered(101)})});
    std::vector<std::string> others;
    for (int i = 2; i < 8; ++i) others.push_back(net.tx("founder", {numbered(100 + i)}));
    net.mine(others);
    add_refused_entry(out, "a ninth open change", "5.22", net,
                      net.try_tx("founder", {numbered(108)}));
    add_refused_entry(out, "order: a ninth open change must be valid", "5.18", net,
                      net.try_tx("founder", {numbered(1'001)}));
    mine_action(net, "bob", numbered(109));
    net.mine({}, "founder", kDays - 15);  // the first two changes are 120 days old with the next
    const auto ninth = net.try_tx("founder", {numbered(108)});
    const auto late = net.try_tx("alice", {approve(first)});
    const auto refused = [&](const char* name, Rule rule, const std::string& entry,
                             std::int64_t after) {
        add_refused_block(out, name, rule, net, net.block({entry}, {.after = after}), {7, 0});
    };
    refused("a ninth open change after 120 days", "5.22", ninth, 5);
    refused("approve_change after 120 days and a second", "5.20", late, 6);
    refused("withdraw_change after 120 days and a second", "5.20",
            net.try_tx("founder", {withdraw(first)}), 6);
    auto approved = net;
    approved.mine({late});
    add_valid_chain(out, "a change is approved after 120 days", approved);
    net.mine({ninth}, "founder", 6);
    const auto open = json(*net.tip()->state.get({"open_changes", wallet_id("founder")}));
    out.require(open.find("changes")->array()->size() == 7, "two changes have ended");
    add_valid_chain(out, "a ninth change after two have ended", net);
}

}  // namespace

void add_changes(VectorFiles& out) {
    add_important_actions(out);
    add_one_admin(out);
    add_proposals(out);
    add_approvals(out);
    add_changing_admins(out);
    add_late_authority(out);
    add_absent_admins(out);
    add_old_changes(out);
}

}  // namespace vectors
