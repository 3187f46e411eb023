// SPDX-License-Identifier: Apache-2.0
// Contracts in parts, and the higher limits of protocol version 4.
#include "approvals.hpp"
#include "contract/parts.hpp"
#include "contract_parts.hpp"
#include "organisations.hpp"

namespace vectors {

namespace {

using contract::identify_part;
using Parts = std::vector<Json>;

Json source_part(const std::string& text) { return Json::object({{"source", text}}); }

Json function_part(const char* name, Json::Array collections = {}) {
    auto function = idle_function(name, 1, std::move(collections));
    for (const char* member : {"iat", "source", "version"}) function.erase(member);
    return function;
}

Json description_part(std::string_view collections, const Parts& functions,
                      const char* contract = "office") {
    auto ids = Json::object();
    for (const auto& one : functions) ids.set(*one.find("name")->string(), identify_part(one));
    return Json::object(
        {{"collections", json(collections)}, {"functions", ids}, {"name", contract}});
}

Json list_part_ids(const Parts& parts) {
    Json::Array ids;
    for (const auto& part : parts) ids.emplace_back(identify_part(part));
    return ids;
}

Json upload_of(const Json& part) { return with_member(action_of("contract.upload"), "part", part); }

std::vector<Json> upload_each(const Parts& parts, const std::vector<Json>& then = {}) {
    std::vector<Json> actions;
    for (const auto& part : parts) actions.push_back(upload_of(part));
    actions.insert(actions.end(), then.begin(), then.end());
    return actions;
}

Json discard(const Parts& parts) {
    return with_member(action_of("contract.discard"), "parts", list_part_ids(parts));
}

Json token_payload(std::int64_t version, const Parts& parts,
                   const Parts& source = {source_part("a\n"), source_part("b\n")}) {
    std::string text;
    for (const auto& part : source) text += *part.find("source")->string();
    return Json::object({{"iat", 0},
                         {"name", "office"},
                         {"parts", list_part_ids(parts)},
                         {"source", base::hex(base::sha256(text))},
                         {"source_parts", list_part_ids(source)},
                         {"version", version}});
}

Json register_office(std::int64_t version, const Parts& parts) {
    return register_contract(token_payload(version, parts));
}

Json retire_office() { return action_of("contract.retire", R"({"name":"office"})"); }
Json lend_part() { return function_part("lend", {"loans"}); }
Json add_part() { return function_part("add", {"books"}); }
Json loans() { return description_part(R"({"loans":{}})", {lend_part()}); }
Json books() { return description_part(R"({"books":{"shared":true}})", {add_part()}); }
Json wider_books() { return description_part(R"({"books":{"more":1}})", {add_part()}); }
std::string quote_id(const Json& part) { return '"' + identify_part(part) + '"'; }

/// Returns a list of roles whose names have this many bytes each.
Json::Array many_roles(int count, std::size_t bytes = 4) {
    Json::Array roles;
    for (int number = 100; number < 100 + count; ++number)
        roles.emplace_back(std::string(bytes - 3, 'r') + std::to_string(number));
    return roles;
}

Network start_network(std::int64_t version) {
    ledger::Params params;
    params.tx_gas_max = 20'000'000;
    params.block_gas_max = 1'000'000'000;
    Network net{params, kStart, {}, version};
    net.mine({net.tx("founder", {net.admit("alice", {})})});
    net.mine();
    return net;
}

/// The contract `office` has one part for `loans` and one for `books`.
BlockCases office(VectorFiles& out) {
    auto net = start_network(4);
    mine_action(net, "founder", upload_of(source_part("a\n")));
    net.mine({net.tx("founder",
                     upload_each({source_part("b\n"), lend_part(), add_part(), loans(), books()},
                                 {register_office(1, {loans(), books()})}))});
    return {out, "parts", net};
}

void add_part_uploads(const BlockCases& cases) {
    struct Case {
        const char* name;
        Rule rule;
        Json part;
    };
    const auto function = [](const char* member, Json value) {
        return with_member(add_part(), member, std::move(value));
    };
    const auto described = [](const char* member, Json value) {
        return with_member(books(), member, std::move(value));
    };
    const auto choices = [&](int count) {
        auto schema = json(R"({"additionalProperties":false,"type":"object"})");
        schema.set("enum", many_roles(count));
        return function("params", schema);
    };
    for (const auto& [name, rule, part] : std::vector<Case>{
             {"a list", "5.03", json("[]")},
             {"a source with a further member", "2.05", function("source", "")},
             {"a source that is a number", "2.06", json(R"({"source":1})")},
             {"a function with a version", "2.05", function("version", 1)},
             {"a function with iat", "2.05", function("iat", 0)},
             {"a function without gas", "5.13", function("gas_max", 0)},
             {"a function with a reserved name", "5.09", function("name", "vote")},
             {"64 collections of a function", kValid, function("collections", many_roles(64))},
             {"65 collections of a function", "2.06", function("collections", many_roles(65))},
             {"64 roles of a function", kValid, function("roles", many_roles(64))},
             {"65 roles of a function", "2.06", function("roles", many_roles(65))},
             {"256 choices", kValid, choices(256)},
             {"257 choices", "5.11", choices(257)},
             {"an empty object", "2.05", Json::object()},
             {"a description with a height", "2.05", described("height", 1)},
             {"a contract with a dot", "2.06", described("name", "a.b")},
             {"a list of functions", "2.06", described("functions", json("[]"))},
             {"a function without an id", "2.06", described("functions", json(R"({"a":"b"})"))},
             {"a collection of the protocol", "5.09",
              described("collections", json(R"({"wallets":{}})"))},
             {"no powerful roles", "2.06", described("powerful_roles", json("[]"))},
             {"320 powerful roles", kValid, described("powerful_roles", many_roles(320))},
             {"321 powerful roles", "2.06", described("powerful_roles", many_roles(321))}}) {
        const std::vector<Sent> block{{"founder", {upload_of(part)}}};
        if (rule == kValid)
            cases.accept(std::string{"uploading "} + name, block);
        else
            cases.refuse(std::string{"uploading "} + name, rule, block);
    }
    cases.refuse("a part with a source beside it", "5.03", "founder",
                 {with_member(upload_of(books()), "source", "")});
    cases.refuse("a part of a member", "5.02", "alice", {upload_of(books())});
}

void add_discards(const BlockCases& cases) {
    const ledger::RecordKey totals{"epochs", "uploaded." + wallet_id("founder")};
    const auto two = cases.accept("a part that is uploaded twice counts once",
                                  {{"founder", upload_each({books(), loans(), books()})}});
    two.expect(totals, "count", "2");
    two.accept("discarding ignores unknown parts", {{"founder", {discard({books(), add_part()})}}})
        .expect(totals, "count", "1");
    two.accept("discarding all parts", {{"founder", {discard({books(), loans()})}}})
        .expect(totals, "count", "null");
    two.refuse("discarding nothing", "5.03", "founder", {discard({})});
    two.refuse("discarding 257 parts", "5.03", "founder", {discard(Parts(257, books()))});
    two.refuse("discarding in a change", "5.03", "founder", {propose({discard({books()})})});
    const auto of_founder = with_member(discard({books()}), "wallet", wallet_id("founder"));
    two.refuse("discarding for a number", "5.03", "founder",
               {with_member(of_founder, "wallet", 1)});
    two.then({{"founder", {set_roles("alice", {"admin"})}}})
        .refuse("discarding for another admin", "5.02", "alice", {of_founder});
    two.then({{"founder",
               {propose({set_roles("alice", {"admin"}), set_roles("founder", {}, {"admin"})})}}})
        .accept("discarding for a former admin", {{"alice", {of_founder}}})
        .expect(totals, "count", "1");
}

void add_full_uploads(VectorFiles& out) {
    auto net = start_network(4);
    std::vector<std::string> entries;
    for (int first = 0; first < 4'096; first += 64) {
        Parts parts;
        for (int number = first; number < first + 64; ++number)
            parts.push_back(source_part(std::to_string(number)));
        entries.push_back(net.tx("founder", upload_each(parts)));
    }
    net.mine(entries);
    const BlockCases full{out, "4,096 uploaded parts", net};
    full.refuse("a further one", "5.32", "founder", {upload_of(source_part(""))});
    full.accept("one of them again", {{"founder", {upload_of(source_part("0"))}}});
}

void add_tokens_with_parts(const BlockCases& cases) {
    const auto valid = token_payload(2, {loans(), books()});
    const auto refuse = [&](const char* name, Rule rule, const char* member, Json value) {
        cases.refuse(name, rule, "founder",
                     {register_contract(with_member(valid, member, std::move(value)))});
    };
    refuse("a token with parts and functions", "2.05", "functions", json("[]"));
    refuse("no description parts", "2.06", "parts", json("[]"));
    refuse("a description part twice", "2.06", "parts", list_part_ids({loans(), loans()}));
    refuse("no source parts", "2.06", "source_parts", json("[]"));
    refuse("129 source parts", "2.06", "source_parts",
           list_part_ids(Parts(129, source_part("a\n"))));
    refuse("the present version", "5.10", "version", 1);
    refuse("a missing source part", "5.25", "source_parts", list_part_ids({source_part("c")}));
    refuse("another source", "5.26", "source_parts", list_part_ids({source_part("a\n")}));
    refuse("a missing description part", "5.25", "parts", list_part_ids({wider_books()}));
    refuse("the parts of another contract", "5.25", "name", "shop");
}

void add_refused_parts(const BlockCases& cases) {
    const auto refuse = [&](const char* name, Rule rule, const Parts& uploads, const Parts& parts) {
        cases.refuse(name, rule, "founder", upload_each(uploads, {register_office(2, parts)}));
    };
    const auto beside_loans = [&](const char* name, Rule rule, const Json& part, Parts more = {}) {
        more.push_back(part);
        refuse(name, rule, more, {loans(), part});
    };
    const auto renew = function_part("renew");
    refuse("a function as a description part", "5.25", {renew}, {renew});
    refuse("no function", "5.26", {description_part("{}", {})}, {description_part("{}", {})});
    beside_loans("a part of another contract", "5.26", description_part("{}", {}, "shop"));
    beside_loans("a collection in two parts", "5.26", description_part(R"({"loans":{}})", {}));
    beside_loans("a function in two parts", "5.26", description_part("{}", {lend_part()}));
    beside_loans("a missing function", "5.25", description_part("{}", {renew}));
    beside_loans("a function under another name", "5.26",
                 with_member(books(), "functions", Json::object({{"add", identify_part(renew)}})),
                 {renew});
    auto collections = Json::object();
    for (const auto& name : many_roles(256)) collections.set(*name.string(), Json::object());
    beside_loans("257 collections", "5.26", with_member(books(), "collections", collections));
    const auto most = with_member(books(), "powerful_roles", many_roles(320));
    const auto further = with_member(loans(), "powerful_roles", Json::Array{Json{"one_more"}});
    refuse("321 powerful roles in two parts", "5.26", {most, further}, {most, further});

    const auto line = source_part(std::string(8'192, 'x'));
    const auto with_source = [&](const Parts& source) {
        return upload_each({line}, {register_contract(token_payload(2, {loans()}, source))});
    };
    Parts source(128, line);
    cases.accept("the longest source", {{"founder", with_source(source)}});
    source.back() = source_part(std::string(8'193, 'x'));
    cases.refuse("a longer source", "5.26",
                 {{"founder", {upload_of(source.back())}}, {"founder", with_source(source)}});

    const auto uploaded = cases.then({{"founder", {upload_of(wider_books())}}});
    const Sent next{"founder", {register_office(2, {loans(), wider_books()})}};
    uploaded.then({}, 150 * kDay - 5).accept("a part of 150 days", {next});
    uploaded.then({}, 150 * kDay - 4).refuse("an expired part", "5.25", {next});
    uploaded.refuse("two versions in one block", "5.26",
                    {next, {"founder", {register_office(3, {loans()})}}});
}

void add_next_versions(const BlockCases& cases) {
    const auto wider =
        cases.accept("a version with one changed part",
                     {{"founder", upload_each({wider_books()},
                                              {register_office(2, {loans(), wider_books()})})}});
    wider.expect({"functions", "add"}, "version", "1");
    wider.expect({"epochs", "collection.books"}, "part", quote_id(wider_books()));
    wider.expect({"epochs", "collection.books"}, "shared", "false");
    wider.refuse("an earlier part needs an upload", "5.25", "founder",
                 {register_office(3, {loans(), books()})});
    wider.accept("a return to an earlier part",
                 {{"founder", upload_each({books()}, {register_office(3, {books(), loans()})})}});

    const auto cheaper = with_member(add_part(), "gas_max", 7);
    const auto changed = description_part(R"({"books":{}})", {cheaper});
    cases
        .accept("a changed function",
                {{"founder", upload_each({cheaper, changed}, {register_office(5, {changed})})}})
        .expect({"functions", "add@5"}, "token", quote_id(cheaper));
    const auto fewer = cases.accept("fewer parts", {{"founder", {register_office(2, {loans()})}}});
    fewer.expect({"epochs", "collection.books"}, "part", "null");
    fewer.refuse("a call of a function that has gone", "5.01", "alice", {action_of("add")});

    const auto whole = cases.accept(
        "a whole version after parts",
        {{"founder", install_contract("office", 2, {idle_function("add", 2)}, R"({"books":{}})")}});
    whole.expect({"epochs", "collection.loans"}, "part", "null");
    whole.refuse("a function that the whole version lacks", "5.01", "alice", {action_of("lend")});
    whole
        .accept("parts after a whole version",
                {{"founder", upload_each({lend_part(), loans()}, {register_office(3, {loans()})})}})
        .refuse("a function that the parts lack", "5.01", "alice", {action_of("add")});
}

void add_retired_parts(const BlockCases& cases) {
    const auto retired = cases.accept("retiring", {{"founder", {retire_office()}}});
    retired.refuse("a call after the retirement", "5.01", "alice", {action_of("lend")});
    retired.refuse("a retired contract keeps no part", "5.25", "founder",
                   {register_office(2, {loans()})});
    const Sent takeover{"founder",
                        install_contract("shop", 2, {idle_function("sell", 2)}, R"({"books":{}})")};
    const auto taken = retired.accept("another contract takes a collection", {takeover});
    taken.expect({"epochs", "collection.books"}, "part", "null");
    taken.refuse("a part whose collection is taken", "5.24", "founder",
                 upload_each({add_part(), books()}, {register_office(2, {books()})}));
    taken.accept(
        "a return without that collection",
        {{"founder", upload_each({lend_part(), loans()}, {register_office(2, {loans()})})}});
    cases.refuse(
        "a takeover in the block of the last version", "5.24",
        {{"founder", {register_office(2, {loans(), books()}), retire_office()}}, takeover});
}

void add_proposed_parts(VectorFiles& out, const BlockCases& cases) {
    auto net = cases.then({{"founder", {set_roles("alice", {"admin"})}}}).net();
    const auto proposal =
        mine_action(net, "founder", propose({register_office(2, {loans(), wider_books()})}));
    const BlockCases open{out, "a proposal with a missing part", net};
    open.refuse("its approval", "5.25", "alice", {approve(proposal)});
    open.refuse("its approval after another admin's upload", "5.25",
                {{"alice", {upload_of(wider_books())}}, {"alice", {approve(proposal)}}});
    open.accept("its approval after the upload",
                {{"founder", {upload_of(wider_books())}}, {"alice", {approve(proposal)}}})
        .expect({"epochs", "contract.office"}, "version", "2");
    open.refuse("the test checks the version", "5.10", "founder",
                {propose({register_office(1, {loans()})})});
    open.accept("the test of a retirement after a registration",
                {{"founder", {propose({register_office(3, {wider_books()}), retire_office()})}}});
}

void add_many_roles(const BlockCases& cases) {
    const auto give = [](Json::Array roles) { return set_roles("alice", std::move(roles)); };
    const auto most = cases.accept("320 roles", {{"founder", {give(many_roles(320))}}});
    most.refuse("a further role", "5.05", "founder", {give({"one_more"})});
    cases.refuse("321 roles in a list", "5.05", "founder",
                 {set_roles("alice", {}, many_roles(321))});
    cases.accept("roles of 12,000 bytes", {{"founder", {give(many_roles(200, 60))}}})
        .refuse("roles of 12,001 bytes", "5.05", "founder", {give({"a"})});
    const auto create = [&](int roles) {
        return with_member(create_organisation(cases.net(), "alpha", "alice"), "roles",
                           many_roles(roles));
    };
    cases.refuse("321 granted roles in a list", "5.05", "founder", {create(321)});
    const auto granted = cases.accept("320 granted roles", {{"founder", {create(320)}}});
    granted.refuse(
        "a further granted role", "5.05", "founder",
        {action_of("organisation.grant", R"({"give":["a"],"organisation":"alpha","take":[]})")});
    granted.accept("staff with 320 roles",
                   {{"alice", {with_member(give(many_roles(320)), "action", "staff.set_roles")}}});
}

void add_switch_to_parts(VectorFiles& out) {
    auto net = start_network(3);
    net.mine({net.tx("founder", install_contract("office", 1, {idle_function("add", 1)})),
              net.tx("founder", {set_params(json(R"({"protocol_version":4})"))})});
    const auto first = net.height() + 64;
    net.mine_to(first - 2);
    const BlockCases before{out, "switch to 4", net};
    before.refuse("a part in version 3", "5.03", "founder", {upload_of(books())});
    before.refuse("discarding in version 3", "5.01", "founder", {discard({books()})});
    before.refuse("a token with parts in version 3", "2.05", "founder",
                  {register_office(2, {books()})});
    before.refuse("17 roles in version 3", "5.05", "founder", {set_roles("alice", many_roles(17))});
    before.then({}).accept(
        "parts in the first block of version 4",
        {{"founder", upload_each({source_part("a\n"), source_part("b\n"), add_part(), books()},
                                 {register_office(2, {books()})})}});
}

}  // namespace

void add_contracts_in_parts(VectorFiles& out) {
    const auto cases = office(out);
    add_part_uploads(cases);
    add_discards(cases);
    add_full_uploads(out);
    add_tokens_with_parts(cases);
    add_refused_parts(cases);
    add_next_versions(cases);
    add_retired_parts(cases);
    add_proposed_parts(out, cases);
    add_many_roles(cases);
    add_switch_to_parts(out);
}

}  // namespace vectors
