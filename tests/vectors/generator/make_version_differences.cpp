// SPDX-License-Identifier: Apache-2.0
// What each version must not know of the later ones.
#include "chain/genesis.hpp"
#include "contract/moves_fixture.hpp"
#include "contract_parts.hpp"
#include "functions.hpp"

namespace vectors {

namespace {

Json function_with_ports(std::int64_t list) {
    auto image = contract::make_function({}).image;
    image.ports = list;
    return register_function(function_of("f", image));
}

void add_formats(const BlockCases& cases, bool is_first) {
    const auto function = register_function(with_member(
        idle_function("f", 1), "params",
        json(R"({"type":"object","additionalProperties":false,"properties":)"
             R"({"days":{"type":"array","items":{"type":"string","format":"date"}}}})")));
    if (is_first) return cases.refuse("a schema with a format", "5.11", "founder", {function});
    const auto registered = cases.accept("a schema with a format", {{"founder", {function}}});
    registered.accept("an argument with its format",
                      {{"founder", {action_of("f", R"({"days":["2028-02-29"]})")}}});
    registered.refuse("an argument without its format", "5.03", "founder",
                      {action_of("f", R"({"days":["2027-02-29"]})")});
}

void add_actions(VectorFiles& out, std::int64_t version) {
    Network net{{}, kStart, {}, version};
    net.mine({net.tx("founder", {register_function(trapping_function())})});
    const BlockCases cases{out, "version " + std::to_string(version), net};
    const auto retire = action_of("contract.retire", R"({"name":"library"})");
    const auto leave = action_of("organisation.leave");
    const bool is_first = version == 1;
    cases.refuse("contract.retire", is_first ? "5.01" : "5.26", "founder", {retire});
    cases.refuse("organisation.leave", is_first ? "5.01" : "5.02", "founder", {leave});
    cases.refuse("contract.retire in a change", is_first ? "5.03" : "5.26", "founder",
                 {propose({retire})});
    cases.refuse("gas for a change with dotted actions", is_first ? "5.03" : "5.04", "founder",
                 {propose(Json::Array(5, leave))});
    // The change is never checked, so only the gas in the receipt differs between the versions.
    cases.accept("a failed transaction with a change that has dotted actions",
                 {{"founder", {action_of("trap"), propose({retire, leave})}, "trap"}});
    cases.refuse("list 3 of ports", "5.12", "founder", {function_with_ports(3)});
    if (is_first)
        cases.refuse("list 2 of ports", "5.12", "founder", {function_with_ports(2)});
    else
        cases.accept("list 2 of ports", {{"founder", {function_with_ports(2)}}});
    add_formats(cases, is_first);
    cases.accept("names that version 2 leaves free",
                 {{"founder",
                   {register_function(idle_function("staff", 1, {"contracts", "organisations"})),
                    set_roles("founder", {"manager"})}}});
}

void add_third_version(VectorFiles& out, std::int64_t version) {
    Network net{{}, kStart, {}, version};
    net.mine({net.tx("founder", {register_function(trapping_function())})});
    const BlockCases cases{out, "additions of 3 in version " + std::to_string(version), net};
    const auto add = [&](const std::string& name, Rule before, const std::vector<Json>& actions) {
        if (version < 3)
            cases.refuse(name, before, "founder", actions);
        else
            cases.accept(name, {{"founder", actions}});
    };
    add("list 3 of ports", "5.12", {function_with_ports(3)});
    cases.refuse("list 4 of ports", "5.12", "founder", {function_with_ports(4)});
    for (const std::string format : {"instant", "organisation", "wallet"})
        add("the format " + format, "5.11",
            {register_function(
                with_member(idle_function("f", 1), "params",
                            json(R"({"type":"object","additionalProperties":false,"properties":)"
                                 R"({"a":{"type":"string","format":")" +
                                 format + "\"}}}")))});
    const auto function = idle_function("f", 1);
    add("powerful_roles", "2.05",
        {upload_source("source"), upload_function(function),
         register_contract(with_member(contract_payload("c", 1, {function}), "powerful_roles",
                                       json(R"(["auditor"])")))});
    const auto accept = action_of("organisation.accept", R"({"organisation":"alpha"})");
    const auto cancel = action_of("organisation.cancel", R"({"appointment":1})");
    cases.refuse("organisation.accept", version < 3 ? "5.01" : "5.27", "founder", {accept});
    cases.refuse("organisation.cancel", version < 3 ? "5.01" : "5.02", "founder", {cancel});
    cases.refuse("organisation.accept in a change", "5.03", "founder", {propose({accept})});
    cases.refuse("organisation.resume with a token", version < 3 ? "5.03" : "5.27", "founder",
                 {action_of("organisation.resume", R"({"organisation":"alpha","token":""})")});
    cases.accept("the gas of a failed transaction that proposes the new actions",
                 {{"founder", {action_of("trap"), propose({accept, cancel})}, "trap"}});
}

void add_closed_networks(VectorFiles& out) {
    const auto closed = [](std::int64_t version, const Json& value, const char* who = "founder") {
        return [=](chain::Header& header) {
            header =
                chain::genesis_header({"vectors", who, key(who), {}, 256, {kStart}, {}, version});
            header.network->set("closed", value);
        };
    };
    add_refused_genesis(out, "genesis: closed in version 1", "3.03", closed(1, true));
    add_refused_genesis(out, "genesis: closed is false", "3.03", closed(2, false));
    add_refused_genesis(out, "genesis: closed is 1", "3.03", closed(2, 1));
    add_refused_genesis(out, "genesis: key_bits_max before closed", "2.07",
                        closed(1, true, "heidi"), {.miner = "heidi"});
    Network net{{}, kStart, {}, 2, true};
    net.mine({net.tx("founder", {net.admit("alice", {})})});
    add_valid_chain(out, "a closed network", net);
}

}  // namespace

void add_version_differences(VectorFiles& out) {
    for (const std::int64_t version : {1, 2}) add_actions(out, version);
    for (const std::int64_t version : {2, 3}) add_third_version(out, version);
    add_closed_networks(out);
}

}  // namespace vectors
