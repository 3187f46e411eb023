// SPDX-License-Identifier: Apache-2.0
// What version 3 changes for organisations.
#include "contract/moves_fixture.hpp"
#include "contract_parts.hpp"
#include "functions.hpp"
#include "organisations.hpp"

namespace vectors {

using namespace contract;

namespace {

const ledger::RecordKey kAlphaRecord = ledger::organisation_key("alpha");

Json accept_post() { return on_organisation("organisation.accept"); }
Json answer(const char* action, Json number = 1) {
    return with_member(action_of(action), "appointment", std::move(number));
}
Json confirm_post() { return answer("organisation.confirm"); }
Json cancel_post() { return answer("organisation.cancel"); }

/// The founder has appointed alice.
void add_taking_office(const BlockCases& waiting) {
    const auto& net = waiting.net();
    waiting.expect(wallet_record("alice"), "organisation", "null");
    waiting.refuse("an appointee is no manager", "5.02", "alice", {set_manager("carol", false)});
    waiting.refuse("an appointee is not staff", "5.02", "alice", {confirm_post()});
    waiting.refuse("the same appointee twice", "5.03", "founder", {appoint(net, "alice")});
    waiting.refuse("a manager as appointee", "5.03", "founder", {appoint(net, "carol")});
    waiting.refuse("foreign staff as appointee", "5.29", "founder", {appoint(net, "dave")});
    waiting.refuse("revoked staff as appointee", "5.14", "founder", {appoint(net, "erin")});
    waiting.then({}, 7 * kDay - 6).refuse("one second early", "5.02", "alice", {accept_post()});
    const auto in_office =
        waiting.then({}, 7 * kDay - 5).accept("after 7 days", {{"alice", {accept_post()}}});
    in_office.expect(wallet_record("alice"), "roles", R"(["clerk"])");
    in_office.expect(wallet_record("alice"), "appointments", "[1]");
    in_office.refuse("accepting twice", "5.02", "alice", {accept_post()});
    in_office.refuse("cancelling too late", "5.03", "carol", {cancel_post()});
    const auto second = in_office.then({{"founder", {appoint(net, "bob")}}});
    second.then({{"alice", {answer("organisation.confirm", 2)}}})
        .refuse("an unconfirmed manager does not shorten the wait", "5.02", "bob", {accept_post()});
    second.accept("an unconfirmed manager cancels",
                  {{"alice", {answer("organisation.cancel", 2)}}});
    waiting.then({{"bob", {confirm_post()}}})
        .refuse("a node does not shorten the wait", "5.02", "alice", {accept_post()});
    waiting.refuse(
        "acting in the block of taking office", "5.02",
        {{"carol", {confirm_post()}}, {"alice", {accept_post()}}, {"alice", {set_manager("bob")}}});
}

/// Carol has confirmed the appointment of alice.
void add_confirmed(const BlockCases& confirmed) {
    const auto& net = confirmed.net();
    confirmed.accept("at once after a confirmation", {{"alice", {accept_post()}}});
    confirmed.refuse("another wallet accepts", "5.02", "bob", {accept_post()});
    confirmed.refuse("accepting in another organisation", "5.02", "alice",
                     {on_organisation("organisation.accept", "beta")});
    confirmed.refuse("accepting with a further argument", "5.03", "alice",
                     {with_member(accept_post(), "appointment", 1)});
    confirmed.then({{"dave", {add_staff(net, "alice", {}, "beta")}}})
        .refuse("the appointee has joined another organisation", "5.29", "alice", {accept_post()});
    confirmed.then({{"carol", {add_staff(net, "alice"), set_manager("alice")}}})
        .refuse("the appointee has become a manager", "5.03", "alice", {accept_post()});
    confirmed.refuse(
        "the appointee is revoked in the same block", "5.02",
        {{"founder", {wallet_action("revoke_wallet", "alice")}}, {"alice", {accept_post()}}});
    confirmed.then({{"founder", {set_key(net, "alice", "member 0")}}})
        .refuse("the admins have replaced the key of the appointee", "5.02", "member 0",
                {accept_post()});
    const auto cancelled = confirmed.accept("a manager cancels", {{"carol", {cancel_post()}}});
    cancelled.refuse("accepting after a cancellation", "5.02", "alice", {accept_post()});
    cancelled.refuse("cancelling twice", "5.03", "carol", {cancel_post()});
    cancelled.refuse("confirming after a cancellation", "5.03", "carol", {confirm_post()});
    cancelled.then({{"founder", {appoint(net, "alice")}}})
        .refuse("a new appointment needs a new confirmation", "5.02", "alice", {accept_post()});
    confirmed.refuse("staff cancels", "5.02", "bob", {cancel_post()});
    confirmed.refuse("another organisation cancels", "5.03", "dave", {cancel_post()});
    confirmed.refuse("cancelling a string", "5.03", "carol", {answer("organisation.cancel", "1")});
    confirmed
        .accept("a suspension cancels", {{"founder",
                                          {on_organisation("organisation.suspend"),
                                           on_organisation("organisation.resume")}}})
        .refuse("accepting after a suspension", "5.02", "alice", {accept_post()});
    confirmed.accept("leaving cancels", {{"carol", {action_of("organisation.leave")}}});
}

Json resume_with(const Network& net, const std::string& who, std::int64_t left_at) {
    return with_member(on_organisation("organisation.resume"), "token",
                       testnet::sign_consent(signer(who), who,
                                             ledger::resume_subject("alpha", left_at), net.id(),
                                             {kStart}));
}

void add_leaving(const BlockCases& cases) {
    const auto leave = action_of("organisation.leave");
    const auto operating = cases.then(
        {{"founder", {set_roles("carol", {"miner"}), set_roles("bob", {"miner", "witness"})}}});
    operating.refuse("suspending takes no roles", "5.31", "founder",
                     {on_organisation("organisation.suspend")});
    operating.refuse("leaving with the last miners", "5.15",
                     {{"founder", {set_roles("founder", {}, {"miner"})}}, {"carol", {leave}}});
    const auto left =
        operating.accept("leaving takes the network roles",
                         {{"founder", {set_roles("bob", {"admin"})}}, {"carol", {leave}}});
    left.expect(wallet_record("bob"), "roles", R"(["clerk"])");
    left.expect(kAlphaRecord, "left", "true");
    const auto& net = left.net();
    const auto resume = resume_with(net, "carol", net.height());
    left.refuse("resuming without a token", "5.03", "founder",
                {on_organisation("organisation.resume")});
    left.refuse("resuming with a number", "5.03", "founder", {with_member(resume, "token", 1)});
    left.refuse("resuming with the token of an appointee", "5.23", "founder",
                {with_token_of(resume, appoint(net, "carol"))});
    for (const std::string who : {"bob", "dave", "member 0"})
        left.refuse("resuming with the token of " + who, "5.29", "founder",
                    {resume_with(net, who, net.height())});
    const auto back = left.accept("resuming with a manager's token", {{"founder", {resume}}});
    back.expect(kAlphaRecord, "left", "null");
    back.then({{"carol", {leave}}})
        .refuse("the same token after leaving again", "5.23", "founder", {resume});
    cases.refuse("a token after a suspension", "5.03", "founder",
                 {on_organisation("organisation.suspend"),
                  resume_with(net, "carol", cases.net().height() + 1)});
}

void add_powerful_roles(const BlockCases& cases) {
    const auto install = [](std::int64_t version, const Json& roles) {
        const auto function = idle_function("audit", version);
        auto actions = install_contract("audits", version, {function});
        actions.back() = register_contract(
            with_member(contract_payload("audits", version, {function}), "powerful_roles", roles));
        return actions;
    };
    cases.accept("64 powerful roles", {{"founder", install(1, numbered_names("r", 64))}});
    cases.refuse("65 powerful roles", "2.06", "founder", install(1, numbered_names("r", 65)));
    for (const std::string roles : {"[]", R"(["b","a"])", R"(["a","a"])", R"(["A"])", R"("a")"})
        cases.refuse("powerful roles " + roles, "2.06", "founder", install(1, json(roles)));
    const auto guarded = cases.then({{"founder", install(1, json(R"(["auditor"])"))},
                                     {"founder", install(2, json(R"(["inspector"])"))},
                                     {"founder", {set_roles("alice", {"admin"})}}});
    guarded.refuse("one admin gives a powerful role", "5.19", "alice",
                   {set_roles("alice", {"inspector"})});
    guarded.refuse("a role of an earlier version stays powerful", "5.19", "alice",
                   {cases.net().admit("member 0", {"auditor"})});
    guarded.refuse("a powerful role is not granted", "5.30", "carol",
                   {set_staff_roles("bob", {"inspector"})});
    guarded.accept("one admin gives another role", {{"alice", {set_roles("alice", {"cook"})}}});
}

void add_ports_with_state(const BlockCases& cases) {
    const auto ask =
        Moves{{"alpha", HASORG}} + kEmitNumber + Moves{{"gamma", HASORG}} + kEmitNumber;
    const Moves erasure{{"notes", X}, {"k", Y}, {json(R"({"members":["a"],"owner":""})"), ERASE}};
    const auto erase_in = function_of("erase_in", make_function(erasure).image);
    const auto ready =
        cases.then({{"founder", {register_function(function_of("ask", make_function(ask).image))}},
                    {"founder", install_contract("other", 1, {erase_in})}});
    ready.accept("HASORG reads the current state",
                 {{"alice", {action_of("ask")}, "1 0 "},
                  {"founder", {create_organisation(cases.net(), "gamma", "member 0")}},
                  {"carol", {action_of("organisation.leave")}},
                  {"alice", {action_of("ask")}, "0 1 "}});
    ready.accept("ERASE needs the right to write", {{"alice", {action_of("erase_in")}, "trap"}});
}

}  // namespace

void add_safeguards(VectorFiles& out) {
    const auto cases = consortium(out, 3, "safeguards");
    cases.accept("an appointee with a new key", {{"founder", {appoint(cases.net(), "member 0")}}})
        .expect(kAlphaRecord, "staff", "3");
    const auto waiting =
        cases.accept("an appointment waits", {{"founder", {appoint(cases.net(), "alice")}}});
    add_taking_office(waiting);
    add_confirmed(waiting.accept("a manager confirms", {{"carol", {confirm_post()}}}));
    add_leaving(cases);
    add_powerful_roles(cases);
    add_ports_with_state(cases);
}

}  // namespace vectors
