// SPDX-License-Identifier: Apache-2.0
// The actions of an organisation, and appointments.  A case "A before B" breaks both rules.
#include "organisations.hpp"

namespace vectors {

namespace {

Json revoke(const std::string& who) { return wallet_action("staff.revoke", who); }
Json restore(const std::string& who) { return wallet_action("staff.restore", who); }
Json leave() { return action_of("organisation.leave"); }
Json confirm(Json number) {
    return with_member(action_of("organisation.confirm"), "appointment", std::move(number));
}

void add_refused_managers(const BlockCases& cases) {
    const auto& net = cases.net();
    const auto refuse = [&](const char* name, Rule rule, const Json& action) {
        cases.refuse(name, rule, "carol", {action});
    };
    refuse("add: no token", "5.03", action_of("staff.add", R"({"roles":1})"));
    refuse("add: the list before the token", "5.05",
           action_of("staff.add", R"({"roles":1,"token":1})"));
    refuse("add: a token for another organisation", "5.23", add_staff(net, "grace", {}, "beta"));
    refuse("add: the token of the first manager", "5.23",
           with_token_of(add_staff(net, "grace"), create_organisation(net, "alpha", "grace")));
    refuse("add: the token of a later manager", "5.23",
           with_token_of(add_staff(net, "grace"), appoint(net, "grace")));
    refuse("add: other staff before the grant", "5.29", add_staff(net, "dave", {"teacher"}));
    refuse("add: own staff before the grant", "5.06", add_staff(net, "bob", {"teacher"}));
    refuse("add: revoked before own staff", "5.14", add_staff(net, "erin"));
    refuse("add: a network role", "5.30", add_staff(net, "grace", {"admin"}));

    refuse("roles: no wallet id", "5.03", with_member(set_staff_roles("bob", {}), "wallet", "b"));
    refuse("roles: an unknown wallet", "5.14", set_staff_roles("grace", {}));
    refuse("roles: other staff", "5.29", set_staff_roles("dave", {}));
    refuse("roles: no staff before revoked", "5.29", set_staff_roles("frank", {}));
    refuse("roles: revoked before the lists", "5.14", set_staff_roles("erin", {"b", "a"}));
    refuse("roles: the lists before the grant", "5.05", set_staff_roles("bob", {"a"}, {"b", "a"}));
    refuse("roles: the grant before the number", "5.30",
           set_staff_roles("bob", numbered_names("a", 16)));
    refuse("roles: taking a network role", "5.30", set_staff_roles("bob", {}, {"miner"}));
    refuse("roles: reading what is not owned", "5.30", set_staff_roles("bob", {"reads_books"}));
    refuse("roles: the name of an owned collection", "5.30", set_staff_roles("bob", {"secrets"}));

    refuse("revoke: other staff", "5.29", revoke("dave"));
    refuse("revoke: twice", "5.14", revoke("erin"));
    refuse("revoke: the last manager", "5.15", revoke("carol"));
    refuse("restore: not revoked", "5.14", restore("bob"));
    refuse("restore: what the admins have revoked", "5.29", restore("frank"));
    refuse("manager: the Boolean before the wallet", "5.03",
           with_member(set_manager("dave"), "manager", 1));
    refuse("manager: twice", "5.03", set_manager("carol"));
    refuse("manager: the last one", "5.15", set_manager("carol", false));
    refuse("leave: an argument", "5.03", on_organisation("organisation.leave"));

    const Sent miner{"founder", {set_roles("carol", {"miner"})}};
    cases.refuse("revoke: a network role before the last manager", "5.31",
                 {miner, {"carol", {revoke("carol")}}});
    cases.refuse("leave: a network role", "5.31", {miner, {"carol", {leave()}}});
}

void add_managers(const BlockCases& cases) {
    const auto& net = cases.net();
    const auto probe = [](const char* result) {
        return Sent{"alice", {action_of("probe")}, result};
    };
    const auto added = cases.accept(
        "add: a wallet has its old roles and no organisation until the next block",
        {{"carol", {add_staff(net, "alice", {"reads_secrets"}), add_staff(net, "founder")}},
         probe(R"("" 1 1 )")});
    added.expect(wallet_record("alice"), "roles", R"(["reads_secrets"])");
    added.accept("add: the next block", {probe(R"("alpha" 0 1 )")});
    const auto changed =
        cases.accept("a manager changes roles, restores, and hands over",
                     {{"carol",
                       {set_staff_roles("bob", {"clerk", "reads_secrets"}, {"clerk", "teacher"}),
                        restore("erin"), set_manager("erin", false), set_manager("erin"),
                        revoke("bob"), revoke("carol")}},
                      probe(R"("" 1 0 )")});
    changed.expect({"roles", "organisation.alpha"}, "managers", "[\"" + wallet_id("erin") + "\"]");
    changed.refuse("revoked staff", "4.01", "bob", {action_of("probe")});
    cases.accept("leave", {{"carol", {leave()}}})
        .refuse("leave: the next block", "4.01", "carol", {action_of("probe")});
}

void add_authority(const BlockCases& cases) {
    for (const char* name : {"organisation.leave", "staff.add", "staff.restore", "staff.revoke",
                             "staff.set_manager", "staff.set_roles"})
        cases.refuse(std::string{"not a manager: "} + name, "5.02", "bob", {action_of(name)});
    cases.refuse("an admin is no manager", "5.02", "founder", {revoke("bob")});
    cases.refuse("an admin is no staff", "5.02", "founder", {confirm(1)});
    cases.refuse("a manager of the same block", "5.02",
                 {{"carol", {set_manager("bob")}}, {"bob", {restore("erin")}}});
    const auto unknown_wallet = revoke("grace");
    const auto no_arguments = action_of("staff.revoke");
    const auto after_handover = [](const Json& action) {
        return Sent{"carol", {set_manager("bob"), set_manager("carol", false), action}};
    };
    cases.refuse("an earlier transaction before the arguments", "5.02",
                 {after_handover(action_of("probe")), {"carol", {no_arguments}}});
    cases.refuse("the arguments before an earlier action", "5.03", {after_handover(no_arguments)});
    cases.refuse("an earlier action before the wallet", "5.02", {after_handover(unknown_wallet)});
    cases.refuse("an action after leaving", "5.02", "carol", {leave(), confirm(1)});
    const auto new_key = set_key(cases.net(), "carol", "grace");
    cases.accept("a manager replaces the key and goes on", {{"carol", {new_key, revoke("bob")}}});
    cases.refuse("a manager's key that the block has replaced", "5.02",
                 {{"carol", {new_key}}, {"carol", {revoke("bob")}}});
}

void add_appointments(const BlockCases& cases) {
    const auto& net = cases.net();
    const auto refuse = [&](const char* name, Rule rule, const Json& action) {
        cases.refuse(name, rule, "founder", {action});
    };
    refuse("appoint: the token of staff", "5.23",
           with_token_of(appoint(net, "bob"), add_staff(net, "bob")));
    refuse("appoint: the token of the first manager", "5.23",
           with_token_of(appoint(net, "grace"), create_organisation(net, "alpha", "grace")));
    refuse("appoint: a manager", "5.03", appoint(net, "carol"));
    refuse("appoint: other staff", "5.29", appoint(net, "dave"));
    refuse("appoint: revoked staff", "5.14", appoint(net, "erin"));

    const auto one = cases.accept("appoint: a wallet keeps the granted roles",
                                  {{"founder", {appoint(net, "alice")}}});
    one.expect(wallet_record("alice"), "roles", R"(["clerk"])");
    const auto expect_rests = [](const BlockCases& after, const char* who, const char* numbers) {
        after.expect(wallet_record(who), "appointments", numbers);
    };
    const auto spread = one.accept(
        "wallets rest on the appointment of their manager",
        {{"alice", {add_staff(net, "grace"), restore("erin"), set_staff_roles("bob", {"clerk"})}}});
    for (const char* who : {"alice", "bob", "erin", "grace"}) expect_rests(spread, who, "[1]");
    const auto untouched =
        one.accept("taking something, or giving a manager a role, adds no appointment",
                   {{"alice",
                     {set_staff_roles("bob", {}, {"clerk"}), set_staff_roles("carol", {"clerk"}),
                      set_manager("carol", false), revoke("bob")}}});
    for (const char* who : {"bob", "carol"}) expect_rests(untouched, who, "null");

    const auto expect_list = [](const BlockCases& after, const Json::Array& list) {
        after.expect({"roles", "organisation.alpha"}, "appointments", base::write_json(Json(list)));
    };
    const auto item = [](const char* manager, bool is_confirmed, const Json::Array& nodes = {}) {
        return Json::object(
            {{"confirmed", is_confirmed}, {"manager", wallet_id(manager)}, {"nodes", Json(nodes)}});
    };
    one.refuse("confirm: number 0", "5.03", "carol", {confirm(0)});
    one.refuse("confirm: a number that is too high", "5.03", "carol", {confirm(2)});
    one.refuse("confirm: true", "5.03", "carol", {confirm(true)});
    one.refuse("confirm: another organisation", "5.03", "dave", {confirm(1)});
    one.refuse("confirm: twice for a node", "5.21", "bob", {confirm(1), confirm(1)});
    one.refuse("confirm: after a manager", "5.21",
               {{"carol", {confirm(1)}}, {"bob", {confirm(1)}}});
    one.accept("confirm: for two nodes", {{"bob", {confirm(1)}}, {"alice", {confirm(1)}}});
    expect_list(one.accept("confirm: a manager who rests on it counts only for a node",
                           {{"alice", {set_manager("carol", false), set_manager("carol")}},
                            {"carol", {confirm(1)}}}),
                {item("alice", false, {wallet_id("carol")})});
    const auto two =
        one.accept("confirm: a confirmed manager confirms the next",
                   {{"founder", {appoint(net, "bob")}},
                    {"alice", {confirm(2), set_manager("bob", false), set_manager("bob")}},
                    {"carol", {confirm(1)}},
                    {"alice", {confirm(2)}}});
    expect_list(two, {item("alice", true), item("bob", true)});
    expect_rests(two, "bob", "[1,2]");
}

void add_full_lists(VectorFiles& out) {
    Network net{{}, kStart, {}, 2};
    std::vector<Json> actions(1, create_organisation(net, "alpha", "carol"));
    for (int i = 0; i < 14; ++i) actions.push_back(appoint(net, "member " + std::to_string(i)));
    net.mine({net.tx("founder", actions)});
    net.mine(
        {net.tx("carol", {add_staff(net, "alice"), add_staff(net, "bob"), set_manager("bob")})});
    const BlockCases cases{out, "16 managers", net};
    cases.refuse("one more", "5.16", "carol", {set_manager("alice")});
    cases.refuse("a manager twice before the number", "5.03", "carol", {set_manager("bob")});
    cases
        .accept("the admins appoint two more",
                {{"founder", {appoint(net, "alice"), appoint(net, "dave")}}})
        .refuse("appointment 17 before its token", "5.16", "founder",
                {with_member(on_organisation("organisation.appoint"), "token", 1)});
}

}  // namespace

void add_staff_actions(VectorFiles& out) {
    const auto cases = consortium(out);
    add_refused_managers(cases);
    add_managers(cases);
    add_authority(cases);
    add_appointments(cases);
    add_full_lists(out);
}

}  // namespace vectors
