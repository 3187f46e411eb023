// SPDX-License-Identifier: Apache-2.0
// Keys that a node holds, which only version 3 knows.
#include <string>

#include "contract/moves_fixture.hpp"
#include "functions.hpp"
#include "organisations.hpp"

namespace vectors {

namespace {

Json with_held_token(const Network& net, const Json& action, const std::string& who,
                     const char* organisation = "alpha") {
    return with_member(action, "token",
                       testnet::sign_consent(signer(who), who, ledger::held_subject(organisation),
                                             net.id(), {kStart}));
}

Json add_held(const Network& net, const std::string& who, const char* organisation = "alpha") {
    return with_held_token(net, add_staff(net, who), who, organisation);
}

void add_held_tokens(const BlockCases& cases) {
    const auto& net = cases.net();
    const std::string who = "member 0";
    cases.refuse("for another organisation", "5.23", "carol", {add_held(net, who, "beta")});
    cases.refuse("as a first manager", "5.23", "founder",
                 {with_held_token(net, create_organisation(net, "gamma", who), who, "gamma")});
    cases.refuse("as an appointee", "5.23", "founder",
                 {with_held_token(net, appoint(net, who), who)});
    cases.refuse("outside an organisation", "5.23", "founder",
                 {with_held_token(net, net.admit(who, {}), who)});
    cases.refuse("of a registered wallet", "5.06", "carol", {add_held(net, "alice")});
    cases.refuse("of foreign staff", "5.29", "carol", {add_held(net, "dave")});
    cases.refuse("of a revoked wallet", "5.14", "carol", {add_held(net, "frank")});
}

}  // namespace

void add_held_keys(VectorFiles& out) {
    using namespace contract;
    const auto old = consortium(out, 2, "held_keys_2");
    old.refuse("a held key", "5.23", "carol", {add_held(old.net(), "member 0")});

    const auto cases = consortium(out, 3, "held_keys");
    add_held_tokens(cases);
    const auto& net = cases.net();
    const auto record = wallet_record("member 0");
    const auto image = make_function(Moves{{HELD, MKINT}, {"t", X}, {R, EMIT}}).image;
    const auto ask = action_of("ask");
    const auto held =
        cases.accept("a held key", {{"founder", {register_function(function_of("ask", image))}},
                                    {"carol", {add_held(net, "member 0")}}});
    held.expect(record, "held", "true");
    const auto taken = held.accept("HELD reads the state before the block",
                                   {{"bob", {ask}, "0 "},
                                    {"member 0", {set_key(net, "member 0", "member 1"), ask}, "1 "},
                                    {"member 0", {ask}, "1 "}});
    taken.expect(record, "held", "null");
    taken.expect(record, "held_until", std::to_string(taken.net().height()));
    taken.refuse("the replaced key again", "5.06", "carol", {add_held(net, "member 0")});
    taken.refuse("the own key becomes held", "5.06", "carol", {add_held(net, "member 1")});
    auto later = taken.net();
    const auto fields = later.next_fields("member 0", {ask, set_key(net, "member 0", "member 2")});
    later.mine({later.tx("member 1", fields)});
    add_valid_chain(out, "held_keys: a third key leaves held_until", later);
}

}  // namespace vectors
