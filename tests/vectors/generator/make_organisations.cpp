// SPDX-License-Identifier: Apache-2.0
// What admins can and cannot do to organisations.  A case "A before B" breaks both rules.
#include "contract_parts.hpp"
#include "organisations.hpp"

namespace vectors {

namespace {

Json suspend(const char* id = "alpha") { return on_organisation("organisation.suspend", id); }
Json resume(const char* id = "alpha") { return on_organisation("organisation.resume", id); }

void add_creations(const BlockCases& cases) {
    const auto& net = cases.net();
    const auto refuse = [&](const std::string& name, Rule rule, const Json& action) {
        cases.refuse("create: " + name, rule, "founder", {action});
    };
    const auto gamma = with_member(create_organisation(net, "gamma", "grace"), "token", 1);
    const auto alpha = with_member(gamma, "id", "alpha");
    const auto with_token = [&](const Json& action) { return with_token_of(gamma, action); };
    refuse("an unknown argument", "5.03", with_member(alpha, "more", 1));
    refuse("the id", "5.03", with_member(with_member(gamma, "id", "a.b"), "token", ""));
    refuse("the name before the id that exists", "5.03", with_member(alpha, "name", ""));
    refuse("the id that exists before the roles", "5.28", with_member(alpha, "roles", 1));
    refuse("a network role before the token", "5.05",
           with_member(gamma, "roles", json(R"(["miner"])")));
    refuse("17 roles", "5.05", with_member(gamma, "roles", Json(numbered_names("r", 17))));
    refuse("a token that is a number", "5.03", gamma);
    refuse("a token without sub", "5.23", with_token(net.admit("grace", {})));
    refuse("a token for another organisation", "5.23",
           with_token(create_organisation(net, "delta", "grace")));
    refuse("the token of staff", "5.23", with_token(add_staff(net, "grace", {}, "gamma")));
    refuse("the token of a later manager", "5.23", with_token(appoint(net, "grace", "gamma")));
    refuse("other staff before a revoked wallet", "5.29",
           create_organisation(net, "gamma", "erin"));
    refuse("a revoked wallet", "5.14", create_organisation(net, "gamma", "frank"));
    cases.refuse("create: a replaced key before other staff", "5.06",
                 {{"bob", {set_key(net, "bob", "grace")}},
                  {"founder", {create_organisation(net, "gamma", "bob")}}});
    cases.refuse("create: by a manager", "5.02", "carol", {gamma});

    const auto created = cases.accept(
        "create: existing wallets keep network roles and granted roles",
        {{"founder",
          {set_key(net, "alice", "grace"), create_organisation(net, "gamma", "grace", {"teacher"}),
           create_organisation(net, "delta", "founder")}}});
    created.expect(wallet_record("alice"), "roles", R"(["teacher"])");
    created.expect(wallet_record("founder"), "roles", R"(["admin","miner","witness"])");
    created.expect({"roles", "organisations"}, "ids", R"(["beta","alpha","gamma","delta"])");
}

void add_grants(const BlockCases& cases) {
    const auto refuse = [&](const std::string& name, Rule rule, const Json& action) {
        cases.refuse("grant: " + name, rule, "founder", {action});
    };
    refuse("an id that is no name", "5.03", grant({}, {}, "a.b"));
    refuse("the organisation before the roles", "5.27", grant({"admin"}, {}, "gamma"));
    refuse("give is not sorted", "5.05", grant({"b", "a"}));
    refuse("take is not sorted", "5.05", grant({}, {"b", "a"}));
    refuse("a network role that it also takes", "5.05", grant({"witness"}, {"witness"}));
    const auto many = [](Json::Array take) {
        return Sent{"founder",
                    {grant(numbered_names("a", 16)), grant(numbered_names("b", 16)),
                     grant(numbered_names("c", 16)),
                     grant(numbered_names("d", 16), std::move(take))}};
    };
    cases.refuse("grant: 65 roles", "5.05", {many({})});
    cases.accept("grant: 64 roles after take", {many({"admin", "d10"})});

    const Sent file{"bob", {action_of("file")}};
    const auto probe = [](const char* result) { return Sent{"bob", {action_of("probe")}, result}; };
    const auto withdrawn =
        cases.accept("a role works in the block that withdraws its grant",
                     {{"founder", {grant({}, {"clerk"})}}, file, probe(R"("alpha" 1 1 )")});
    withdrawn.refuse("a role without its grant", "5.02", {file});
    withdrawn
        .accept("a role stays in the record without its grant",
                {{"founder", {set_roles("bob", {"miner"}), grant({"clerk"})}},
                 probe(R"("alpha" 0 1 )")})
        .accept("a role returns with its grant", {file});
    const Sent withdrawal{"founder", {grant({}, {"clerk"})}};
    cases.refuse("giving a role whose grant the block has withdrawn", "5.30",
                 {withdrawal, {"carol", {set_staff_roles("carol", {"clerk"})}}});
    cases.refuse("a role without its grant counts towards 16", "5.05",
                 {{"founder", {grant(numbered_names("a", 16), {"clerk"})}},
                  {"carol", {set_staff_roles("bob", numbered_names("a", 16))}}});
    const auto vote = [&](const char* block) {
        return cases.net().vote("bob", cases.net().checkpoint(0), {{4}, {base::sha256(block)}});
    };
    cases
        .accept("evidence keeps a role without its grant",
                {withdrawal,
                 {"founder", {set_roles("bob", {"witness"}), evidence(vote("a"), vote("b"))}}})
        .expect(wallet_record("bob"), "roles", R"(["clerk"])");
}

void add_suspensions(const BlockCases& cases) {
    const auto refuse = [&](const char* name, Rule rule, const std::vector<Json>& actions) {
        cases.refuse(name, rule, "founder", actions);
    };
    refuse("suspend: no such organisation", "5.27", {suspend("gamma")});
    refuse("suspend: twice", "5.27", {suspend(), suspend()});
    for (const char* role : {"admin", "miner", "witness"})
        cases.refuse(std::string{"suspend: staff with the role "} + role, "5.31", "founder",
                     {propose({set_roles("bob", {role}), suspend()})});
    refuse("resume: no such organisation", "5.27", {resume("gamma")});
    refuse("resume: it is not suspended", "5.03", {resume()});
    refuse("suspended: set_roles", "5.14", {suspend(), set_roles("bob", {"miner"})});
    refuse("suspended: restore_wallet", "5.29",
           {suspend(), wallet_action("restore_wallet", "bob")});
    refuse("suspended: appoint before the token", "5.27",
           {suspend(), with_member(on_organisation("organisation.appoint"), "token", 1)});

    const Sent suspension{"founder", {suspend()}};
    const Sent file{"bob", {action_of("file")}};
    cases.refuse("suspended: a manager in the same block", "5.02",
                 {suspension, {"carol", {set_manager("bob")}}});
    cases.refuse("suspended: set_key in the same block", "5.02",
                 {suspension, {"bob", {set_key(cases.net(), "bob", "grace")}}});
    const auto suspended =
        cases.accept("suspended: a function in the same block",
                     {{"founder", {set_roles("dave", {"miner"}), suspend()}}, file});
    suspended.refuse("suspended: a transaction", "4.01", {file});
    suspended.refuse("suspended: the signer of a function", "2.08", "founder",
                     {register_function(idle_function("f", 1), "bob")});
    suspended.refuse("resumed: a transaction in the same block", "4.01",
                     {{"founder", {resume()}}, file});
    const auto resumed = suspended.accept("suspended: the port WALLET, a grant, and the end",
                                          {{"alice", {action_of("probe")}, R"("" 1 1 )"},
                                           {"founder", {grant({"teacher"}), resume()}}});
    resumed.accept("resumed: a transaction", {file});
    resumed.expect(wallet_record("erin"), "revoked", "3");
}

/// Alice has a key among the first voters, but never gets the role `witness`.
void add_suspended_voter(VectorFiles& out) {
    Network net{with_checkpoints(2), kStart, {key("alice").id()}, 2};
    net.mine({net.tx("founder", {create_organisation(net, "alpha", "alice")})});
    auto suspended = net;
    net.mine();
    add_next_block(out, "organisations: a vote of staff", kValid, net, {}, {net.vote("alice", 2)});
    suspended.mine({suspended.tx("founder", {suspend()})});
    add_refused_entry(out, "organisations: a vote of suspended staff", "6.03", suspended,
                      suspended.vote("alice", 2));
}

void add_wallet_actions(const BlockCases& cases) {
    const auto& net = cases.net();
    const auto refuse = [&](const char* name, Rule rule, const Json& action) {
        cases.refuse(name, rule, "founder", {action});
    };
    refuse("revoke_wallet: staff", "5.29", wallet_action("revoke_wallet", "bob"));
    refuse("revoke_wallet: revoked before staff", "5.14", wallet_action("revoke_wallet", "erin"));
    refuse("restore_wallet: staff", "5.29", wallet_action("restore_wallet", "erin"));
    refuse("restore_wallet: not revoked before staff", "5.14",
           wallet_action("restore_wallet", "bob"));
    refuse("set_roles: staff before the number of roles", "5.29",
           set_roles("bob", numbered_names("a", 16)));
    refuse("set_roles: taking a role of staff", "5.29", set_roles("bob", {}, {"clerk"}));
    refuse("set_roles: the lists before staff", "5.05", set_roles("bob", {"clerk"}, {"b", "a"}));
    refuse("set_key: staff before the token", "5.29",
           wallet_action("set_key", "bob", json(R"({"token":1})")));
    refuse("register_wallet: a token for staff", "5.23",
           with_member(add_staff(net, "grace"), "action", "register_wallet"));
    cases.refuse(
        "revoke_wallet: staff before the last admin", "5.29", "founder",
        {create_organisation(net, "gamma", "founder"), wallet_action("revoke_wallet", "founder")});
    cases.accept("staff replace their own keys, and admins give them network roles",
                 {{"bob", {set_key(net, "bob", "grace")}},
                  {"founder", {set_roles("bob", {"miner", "witness"}, {"witness"})}}});
}

void add_approvals(const BlockCases& cases) {
    const Sent second_admin{"founder", {set_roles("bob", {"admin"})}};
    const auto refuse = [&](const std::string& name, const Json& action) {
        cases.refuse("an admin alone: " + name, "5.19", "founder",
                     {grant({"once"}, {"once"}), second_admin.actions.front(), action});
    };
    for (const char* name :
         {"contract.register", "contract.retire", "organisation.appoint", "organisation.create",
          "organisation.grant", "organisation.resume", "organisation.suspend"})
        refuse(name, action_of(name));
    refuse("register_wallet with a granted role",
           action_of("register_wallet", R"({"roles":["clerk"]})"));
    refuse("set_roles with a role that was granted once", set_roles("alice", {"once"}));
    cases.accept("an admin alone takes a granted role, and gives another",
                 {second_admin, {"founder", {set_roles("alice", {"guest"}, {"clerk"})}}});
    for (const char* name :
         {"organisation.confirm", "organisation.leave", "staff.add", "staff.restore",
          "staff.revoke", "staff.set_manager", "staff.set_roles"})
        cases.refuse(std::string{"in a change: "} + name, "5.03", "founder",
                     {propose({suspend("gamma"), action_of(name)})});
    cases.refuse("the gas of a change", "5.04", "founder", {propose(Json::Array(5, suspend()))});

    const auto two_admins = cases.then({second_admin});
    const auto approved = [&](const char* proposer, const char* other, const Json& action) {
        const auto proposal = two_admins.net().try_tx(proposer, {propose({action})});
        return std::vector<Sent>{{proposer, {propose({action})}},
                                 {other, {on_change("approve_change", proposal)}}};
    };
    two_admins.accept(
        "an approved organisation",
        approved("founder", "bob", create_organisation(cases.net(), "gamma", "grace")));
    two_admins.refuse("set_key of staff that another admin applies", "5.29",
                      approved("bob", "founder", set_key(cases.net(), "bob", "grace")));
}

}  // namespace

void add_organisations(VectorFiles& out) {
    const auto cases = consortium(out);
    add_creations(cases);
    add_grants(cases);
    add_suspensions(cases);
    add_suspended_voter(out);
    add_wallet_actions(cases);
    add_approvals(cases);
}

}  // namespace vectors
