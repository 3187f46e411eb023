// SPDX-License-Identifier: Apache-2.0
#include "organisations.hpp"

#include <utility>

#include "contract/moves_fixture.hpp"
#include "contract_parts.hpp"
#include "functions.hpp"

namespace vectors {

namespace {

std::string consent(const Network& net, const std::string& who, const char* organisation,
                    ledger::Post post) {
    return testnet::sign_staff(signer(who), who, organisation, net.id(), net.at(0).header().iat,
                               post);
}

Json probe_function() {
    using namespace contract;
    const auto moves = Moves{{"t", X}, {ORGANISATION, EMIT}, {"clerk", ROLE}} + kEmitNumber +
                       Moves{{Json{wallet_id("bob")}, WALLET}} + kEmitNumber;
    return function_of("probe", make_function(moves).image);
}

}  // namespace

BlockCases consortium(VectorFiles& out, std::int64_t version, const char* topic) {
    Network net{{}, kStart, {}, version};
    const auto file = with_member(idle_function("file", 1), "roles", json(R"(["clerk"])"));
    net.mine({net.tx("founder", install_contract("vault", 1, {probe_function(), file},
                                                 R"({"books":{},"secrets":{"owned":true}})"))});
    net.mine({net.tx("founder", {net.admit("alice", {"clerk", "teacher"}), net.admit("frank", {}),
                                 wallet_action("revoke_wallet", "frank"),
                                 create_organisation(net, "beta", "dave"),
                                 create_organisation(net, "alpha", "carol", {"clerk"})})});
    net.mine({net.tx("carol", {add_staff(net, "bob", {"clerk"}), add_staff(net, "erin"),
                               wallet_action("staff.revoke", "erin")})});
    return {out, topic, net};
}

Json create_organisation(const Network& net, const char* id, const std::string& who,
                         Json::Array roles) {
    return Json::object({{"action", "organisation.create"},
                         {"id", id},
                         {"name", "Zo\xC3\xAB & Co"},
                         {"roles", Json(std::move(roles))},
                         {"token", consent(net, who, id, ledger::Post::first_manager)}});
}

Json appoint(const Network& net, const std::string& who, const char* organisation) {
    return with_member(on_organisation("organisation.appoint", organisation), "token",
                       consent(net, who, organisation, ledger::Post::manager));
}

Json add_staff(const Network& net, const std::string& who, Json::Array roles,
               const char* organisation) {
    return Json::object({{"action", "staff.add"},
                         {"roles", Json(std::move(roles))},
                         {"token", consent(net, who, organisation, ledger::Post::staff)}});
}

Json on_organisation(const char* action, const char* id) {
    return Json::object({{"action", action}, {"organisation", id}});
}

Json grant(Json::Array give, Json::Array take, const char* organisation) {
    return Json::object({{"action", "organisation.grant"},
                         {"give", Json(std::move(give))},
                         {"organisation", organisation},
                         {"take", Json(std::move(take))}});
}

Json set_staff_roles(const std::string& who, Json::Array give, Json::Array take) {
    return with_member(set_roles(who, std::move(give), std::move(take)), "action",
                       "staff.set_roles");
}

Json set_manager(const std::string& who, bool is_manager) {
    return wallet_action("staff.set_manager", who, Json::object({{"manager", is_manager}}));
}

}  // namespace vectors
