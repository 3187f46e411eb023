// SPDX-License-Identifier: Apache-2.0
// Uploading, registering and retiring contracts.  A case "A before B" breaks both rules.
#include "contract_parts.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

constexpr std::int64_t kUploadSeconds = 150 * kDay;

Json lend() { return idle_function("lend", 2, {"loans"}); }
Json renew() { return idle_function("renew", 2); }
Json renew_again() { return with_member(renew(), "iat", 1); }
Json old_single() { return idle_function("single", 2, {"loans"}); }
Json peek() { return idle_function("peek", 2, {"loans"}); }

Json upgrade() { return register_contract(contract_payload("library", 2, {lend(), renew()})); }
Json retire(const char* name) { return with_member(action_of("contract.retire"), "name", name); }
Json shelf(const std::vector<Json>& functions, std::string_view collections = "{}") {
    return register_contract(contract_payload("shelf", 2, functions, collections));
}

/// The contract `library` has the functions `lend` and `count`, and owns `loans`.  `single` is a
/// single function of version 2.  The founder, who is the only admin, has six uploads.
BlockCases library(VectorFiles& out) {
    Network net{{}, kStart, {}, 2};
    net.mine(
        {net.tx("founder", {register_function(idle_function("single", 2)), net.admit("alice", {})}),
         net.tx("founder", install_contract("library", 1,
                                            {idle_function("lend", 1), idle_function("count", 1)},
                                            R"({"loans":{"description":"free"}})"))});
    net.mine({net.tx("founder", {upload_source("source"), upload_function(lend()),
                                 upload_function(renew()), upload_function(renew_again()),
                                 upload_function(old_single()), upload_function(peek())})});
    return {out, "contracts", net};
}

void add_contract_payloads(VectorFiles& out) {
    const auto valid = contract_payload("library", 1, {renew()});
    const auto add = [&](const std::string& name, Rule rule, const Json& payload) {
        add_token(out, "contract: " + name, rule,
                  {"contract+jwt", sign(jose::Typ::contract, base::write_json(payload))});
    };
    const auto ids = [&](std::size_t count) {
        return Json(Json::Array(count, *valid.find("source")));
    };
    const auto collections = [](int count) {
        auto all = Json::object();
        for (const auto& name : numbered_names("c", count)) all.set(*name.string(), Json::object());
        return all;
    };
    const auto nested = [](std::size_t depth) {
        return json(R"({"a":{"b":)" + std::string(depth - 1, '[') + std::string(depth - 1, ']') +
                    "}}");
    };
    struct Case {
        const char* name;
        Rule rule;
        const char* member;
        Json value;
    };
    for (const auto& [name, rule, member, value] : std::vector<Case>{
             {"an unknown member", "2.05", "more", 1},
             {"a name with a dot", "2.06", "name", "a.b"},
             {"iat below 0", "2.06", "iat", -1},
             {"version 0", "2.06", "version", 0},
             {"the text of the source", "2.06", "source", "source"},
             {"no functions", "2.06", "functions", ids(0)},
             {"64 functions", kValid, "functions", ids(64)},
             {"65 functions", "2.06", "functions", ids(65)},
             {"the name of a function", "2.06", "functions", json(R"(["renew"])")},
             {"a list of collections", "2.06", "collections", json("[]")},
             {"64 collections", kValid, "collections", collections(64)},
             {"65 collections", "2.06", "collections", collections(65)},
             {"a collection in upper case", "2.06", "collections", json(R"({"A":{}})")},
             {"a collection that is no object", "2.06", "collections", json(R"({"a":true})")},
             {"owned is false", "2.06", "collections", json(R"({"a":{"owned":false}})")},
             {"shared is 1", "2.06", "collections", json(R"({"a":{"shared":1}})")},
             {"collections of depth 24", kValid, "collections", nested(24)},
             {"collections of depth 25", "2.06", "collections", nested(25)},
             {"an empty description", kValid, "description", Json::object()},
             {"a description that is a string", "2.06", "description", "text"},
             {"a description that is null", "2.06", "description", Json{}},
             {"a description of depth 24", kValid, "description", nested(24)},
             {"a description of depth 25", "2.06", "description", nested(25)}})
        add(name, rule, with_member(valid, member, value));
    auto incomplete = valid;
    incomplete.erase("iat");
    add("no iat", "2.05", incomplete);
    add_token(out, "contract: the signature before the members", "2.09",
              {"contract+jwt", with_wrong_signature(sign(jose::Typ::contract, "{}"))});
    add_token(out, "contract: a function token", "2.04",
              {"contract+jwt", sign(jose::Typ::function, base::write_json(valid))});
}

void add_uploads(const BlockCases& cases) {
    const auto refuse = [&](const char* name, Rule rule, const Json& action) {
        cases.refuse(name, rule, "founder", {action});
    };
    refuse("an upload of nothing", "5.03", action_of("contract.upload"));
    refuse("an upload of both", "5.03", with_member(upload_source(""), "token", ""));
    refuse("an upload of a number", "5.03", action_of("contract.upload", R"({"source":1})"));
    refuse("an upload with a reserved name", "5.09", upload_function(idle_function("vote", 1)));
    refuse("an upload without gas", "5.13", upload_function(with_member(renew(), "gas_max", 0)));
    refuse("an upload in a change", "5.03", propose({upload_source("")}));
    cases.refuse("an upload by a member", "5.02", "alice", {upload_source("")});
    cases.accept("uploads are not compared with the state",
                 {{"founder",
                   {upload_function(with_member(idle_function("lend", 1), "source", "dropped")),
                    upload_source(""), upload_source("Zo\xC3\xAB\n"), upload_source("source")}}});

    // The source of `upgrade` is the oldest of six uploads.
    const auto upgrade_after = [](int count) {
        std::vector<Sent> block;
        for (int i = 0; i < count; ++i) {
            if (i % 22 == 0) block.push_back({"founder", {}});
            block.back().actions.push_back(upload_source(std::to_string(i)));
        }
        block.push_back({"founder", {upload_source("0"), upgrade()}});
        return block;
    };
    cases.accept("160 uploads, and one of them again", upgrade_after(154));
    cases.refuse("upload 161 displaces the oldest", "5.25", upgrade_after(155));

    // The next block is 5 seconds later.
    cases.then({}, kUploadSeconds - 5)
        .accept("uploads of 150 days", {{"founder", {upload_source(""), upgrade()}}});
    const auto expired = cases.then({}, kUploadSeconds - 4);
    expired.refuse("uploads of 150 days and a second", "5.25", "founder", {upgrade()});
    expired.accept("an upload deletes those that have expired", {{"founder", {upload_source("")}}})
        .expect(
            {"epochs", "upload." + wallet_id("founder") + '.' + base::hex(base::sha256("source"))},
            "source", "null");
    cases.then({{"founder", {upload_source("source")}}})
        .then({}, kUploadSeconds - 5)
        .refuse("only the functions have expired", "5.25", "founder", {upgrade()});
}

void add_refused_registrations(const BlockCases& cases) {
    const auto refuse = [&](const char* name, Rule rule, const std::vector<Json>& actions) {
        cases.refuse(name, rule, "founder", actions);
    };
    const auto payload = contract_payload("library", 2, {lend()});
    const auto with_source = [](const Json& contract, const Json& source) {
        return register_contract(with_member(contract, "source", source));
    };
    const Json no_id{std::string(64, '0')};
    const auto missing = idle_function("missing", 2);
    const auto token = *upload_function(lend()).find("token")->string();
    refuse("a token that is a number", "5.03", {action_of("contract.register", R"({"token":1})")});
    refuse("a signer of the same block", "2.08",
           {cases.net().admit("bob", {}), register_contract(payload, "bob")});
    refuse("a collection of the protocol before the version", "5.09",
           {register_contract(contract_payload("library", 1, {lend()}, R"({"epochs":{}})"))});
    refuse("the description before a collection of the protocol", "2.06",
           {register_contract(with_member(
               contract_payload("library", 2, {lend()}, R"({"epochs":{}})"), "description", 1))});
    refuse("the version before the source", "5.10",
           {with_source(with_member(payload, "version", 1), no_id)});
    refuse("the source before the collections", "5.25",
           {with_source(contract_payload("shelf", 2, {renew()}, R"({"loans":{}})"), no_id)});
    refuse("the uploads of another wallet", "5.25", {register_contract(payload, "alice")});
    refuse("a function as the source", "5.25",
           {with_source(contract_payload("shelf", 2, {renew()}), base::hex(base::sha256(token)))});
    refuse("a source replaces the function with its id", "5.25",
           {upload_source(token), register_contract(payload)});
    refuse("a registration uses up the source", "5.25", {upgrade(), shelf({peek()})});
    refuse("a collection of another contract before the functions", "5.24",
           {shelf({missing}, R"({"loans":{}})")});
    refuse("a missing function before the next one", "5.25", {shelf({missing, lend()})});
    refuse("a function before the next, missing one", "5.24", {shelf({lend(), missing})});
    refuse("one id twice", "5.25", {shelf({renew(), renew()})});
    refuse("one name twice", "5.26", {shelf({renew(), renew_again()})});
    refuse("another version before the owner of the name", "5.26",
           {register_contract(contract_payload("shelf", 3, {lend()}))});
    refuse("the owner of the name before its version", "5.24",
           {upgrade(), upload_source("source"), upload_function(renew()), shelf({renew()})});
    refuse("the version of a function before its collections", "5.10", {shelf({old_single()})});
    refuse("a function that cannot read its collection", "5.24", {shelf({peek()})});

    refuse("register_function: the owner before the version", "5.24",
           {register_function(idle_function("lend", 1))});
    refuse("register_function: the version before the collections", "5.10",
           {register_function(old_single())});
    refuse("register_function: a collection of a contract", "5.24", {register_function(peek())});
    refuse("retire_function: a function of a contract", "5.24",
           {action_of("retire_function", R"({"name":"lend"})")});
}

void add_upgrades(const BlockCases& cases) {
    const auto call = [](const char* name) { return Sent{"alice", {action_of(name)}}; };
    const auto upgraded = cases.accept("the old version works in the block of the new one",
                                       {{"founder", {upgrade()}}, call("count")});
    upgraded.expect({"functions", "count"}, "retired", "3");
    upgraded.expect({"epochs", "collection.loans"}, "contract", R"("library")");
    const auto described = with_member(contract_payload("library", 2, {lend()}), "description",
                                       json(R"({"views":7})"));
    cases.accept("the record keeps the description", {{"founder", {register_contract(described)}}})
        .expect({"epochs", "contract.library"}, "description", R"({"views":7})");
    cases.refuse("a new function in its own block", "5.01",
                 {{"founder", {upgrade()}}, call("renew")});
    upgraded.refuse("a function that the new version lacks", "5.01", {call("count")});
    upgraded.accept(
        "a later version has the function again",
        {call("renew"), {"founder", install_contract("library", 3, {idle_function("count", 3)})}});
    cases.refuse("a name stays with its contract", "5.24",
                 {{"founder", {upgrade()}},
                  {"founder", install_contract("shelf", 2, {idle_function("count", 2)})}});
    cases
        .accept("a contract takes over a single function",
                {{"founder", install_contract("shelf", 3, {idle_function("single", 3)})}})
        .expect({"functions", "single"}, "contract", R"("shelf")");

    const auto two_admins = cases.then({{"founder", {set_roles("alice", {"admin"})}}});
    const auto proposal = two_admins.net().try_tx("alice", {propose({upgrade()})});
    const Sent proposer{"alice", {propose({upgrade()})}};
    const auto approval = on_change("approve_change", proposal);
    two_admins.accept("one approval switches all functions",
                      {proposer, {"alice", {upload_source("alone")}}, {"founder", {approval}}});
    two_admins.refuse(
        "an upload is gone before the approval", "5.25",
        {proposer,
         {"founder", {upload_source(*upload_function(lend()).find("token")->string())}},
         {"founder", {approval}}});
}

void add_retirements(const BlockCases& cases) {
    const auto refuse = [&](const char* name, Rule rule, const Json& action) {
        cases.refuse(name, rule, "founder", {retire("library"), action});
    };
    cases.refuse("retiring what is no name", "5.03", "founder", {retire("a.b")});
    cases.refuse("retiring a single function", "5.26", "founder", {retire("single")});
    refuse("retiring twice", "5.26", retire("library"));
    refuse("register_function after retirement", "5.24", register_function(lend()));
    refuse("retire_function after retirement", "5.24",
           action_of("retire_function", R"({"name":"lend"})"));
    refuse("a retired contract keeps its collection", "5.24", shelf({peek()}));
    refuse("a retired contract keeps its version", "5.10",
           register_contract(contract_payload("library", 1, {lend()})));
    const Sent call{"alice", {action_of("lend")}};
    cases.accept("a call in the block of retirement", {{"founder", {retire("library")}}, call})
        .refuse("a call after retirement", "5.01", {call});
    cases
        .accept("another contract takes the names of a retired one, which returns",
                {{"founder", {retire("library"), shelf({lend()}, R"({"loans":{}})")}},
                 {"founder", install_contract("library", 2, {renew()})}})
        .expect({"functions", "lend"}, "retired", "null");
}

}  // namespace

void add_contracts(VectorFiles& out) {
    add_contract_payloads(out);
    const auto cases = library(out);
    add_uploads(cases);
    add_refused_registrations(cases);
    add_upgrades(cases);
    add_retirements(cases);
}

}  // namespace vectors
