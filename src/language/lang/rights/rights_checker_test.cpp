// SPDX-License-Identifier: Apache-2.0
// What the compiler says about rights.  workbench/partial_rights_test.cpp runs them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "lang/compiler.hpp"
#include "lang/documentation.hpp"
#include "lang/format.hpp"

namespace lang {

namespace {

using RightsCases = std::vector<std::pair<std::string, std::string>>;

std::string write_rights_source(const std::string& rights) {
    return R"(contract c; collection things { key id: int; n: int; who?: wallet;
        name: private string was surname; kind?: private string("a", "b");
        state: string("a", "b", "c"); done: bool initial false; create by clerk;)" +
           rights + '}';
}

std::string find_rights_error(const std::string& source, int generation = kGeneration) {
    const auto contract = compile(source, generation);
    return contract ? "accepted" : contract.error()[0].message + " | " + contract.error()[0].hint;
}

void expect_rights_errors(const RightsCases& cases, const std::string& further = "erase by boss;") {
    for (const auto& [rights, words] : cases)
        EXPECT_THAT(find_rights_error(write_rights_source(rights + further)),
                    testing::HasSubstr(words))
            << rights;
}

}  // namespace

TEST(RightsChecker, that_cannot_be_enforced_are_errors_that_say_why) {
    expect_rights_errors({
        {"read n by r;", "`n` is public, so no right can hide it | every wallet can get"},
        {"read nme by r;", "did you mean `name`?"},
        {"read name, name by r;", "listed twice"},
        {"read name;", "write `read name, town by trainee;`"},
        {"read by admin;", "`admin` cannot have a `read` right"},
        {"read by r, miner;", "`miner` cannot have"},
        {"read by witness;", "`witness` cannot have"},
        {"read by reads_things;", "no right can limit it"},
        {"read by Big;", "not a valid name for a role"},
        {"read by r if n == 1 || n == 2;", "or a second right"},
        {R"(read by r if kind == "z";)", "not one of the allowed values"},
        {"derived d = n + 1; read by r if d == 1;", "derived column `d` cannot be used here"},
        {"update id by r;", "it is a key"},
        {"update done by r;", "write `default`"},
        {"update revision by r;", "the contract sets it"},
        {"twice = n * 2; update twice by r;", "it is computed"},
        {"delete, update n by r;", "only an `update` of its own names columns"},
        {R"(update n by r if kind == "a";)", "private value"},
        {R"(step kind from "a" to "b" by r;)", "a contract cannot read a private value"},
        {R"(step n from "a" to "b" by r;)", "only a column with choices"},
        {R"(step state from "a" to "z" by r;)", "`z` is not one of the allowed values"},
        {R"(step state from "a" to "a" by r;)", "names `a` twice"},
        {R"(step state from "a" to "b" by r; update state by s;)", "changes only by its steps"},
        {"create with any state by r;", "`state` has no steps"},
        {"update n by r; update name by s for any owner;", "cannot differ in `for any owner`"},
        {"read: int; step?: int; by: int; update by, read, step by r;", "accepted"},
    });
    EXPECT_THAT(find_rights_error("contract c; collection t { key id: int; create; read by r; }"),
                testing::HasSubstr("has only public columns"));
    for (const char* right : {"read by r;", "update n by r;", "update by r; update by s;"})
        EXPECT_THAT(find_rights_error(write_rights_source(right), 2),
                    testing::HasSubstr("needs protocol version 3"));
}

TEST(RightsChecker, have_limits) {
    std::string rights;
    for (int i = 0; i < 64; ++i) rights += "read by r" + std::to_string(i) + ';';
    const auto one_more = "read by s, t;" + rights.substr(rights.find(';') + 1);
    expect_rights_errors({{rights, "accepted"},
                          {rights + "read by r0;", "too many rights"},
                          {one_more, "accepted"}});
    EXPECT_THAT(find_rights_error(write_rights_source(one_more + "erase by boss;"), 4),
                testing::HasSubstr("more than 64 roles"));
}

TEST(RightsChecker, never_include_an_undeclared_erase) {
    expect_rights_errors({{"update n by r;", "nobody may erase"},
                          {"update n by r; update, delete by s if n == 1;", "nobody may erase"},
                          {"update by r if n == 1; read by r if n == 1;", "nobody may erase"},
                          {"update by s if n == 1; read by r;", "accepted"},
                          {"update n by r; update by s;", "accepted"}},
                         "");
}

TEST(RightsChecker, let_no_role_give_itself_a_row) {
    const std::string refused = "the role `r` could give itself rows";
    expect_rights_errors({
        {"read by r if who == caller; update by r;", refused},
        {"read by r if who == caller; update;", refused},
        {"read by r if who == caller; update who by r if n == 1;", refused},
        {"read by r if who == caller; update by r if who == caller;", "accepted"},
        {"read by r if who == caller; update n by r; update by s;", "accepted"},
        {R"(read by r if name == "x"; update surname by r;)", refused},
        {"read by r if n in [1, 2]; update by r if n == 2;", "accepted"},
        {"read by r if n == 1; read by r if n == 2; update by r if n == 2;", "accepted"},
        {"read by r if n == 1; read name by r; update by r;", refused},
        {"twice = n * 2; read by r if twice == 2; update n by r;", refused},
        {"read by r if revision > 3; update n by r;", refused},
        {R"(read by r if state == "b"; step state from "a" to "b" by r;)", refused},
        {R"(read by r if state == "a"; step state from "a" to "b" by r; update by r;)", "accepted"},
        {R"(read by r if state != "c"; step state from "a" to "b" by r;)", "accepted"},
        {R"(sign ok "OK" by r; read by r if exists(ok);)", refused},
        {R"(sign ok "OK" by s; read by r if !exists(ok); update n by r;)", refused},
        {"read by boss if !exists(kind);", "`boss` could give itself rows"},
        {R"(read by boss if kind == "a";)", "accepted"},
    });
}

TEST(RightsChecker, that_search_let_no_role_add_or_change_the_searched_rows) {
    const auto write = [](const std::string& search, const std::string& of_visits = "") {
        return write_rights_source("erase by boss; read by r if " + search + ';') +
               "collection visits { key id: int; thing: ref things; by_whom: wallet; note?: string;"
               "fee?: private int; create, erase by clerk;" +
               of_visits + '}';
    };
    const std::string own = "exists(visits by thing where by_whom == caller)";
    for (const auto& [source, words] :
         RightsCases{{write(own, "update note by r; delete by r;"), "accepted"},
                     {write(own, "update by_whom by r;"), "could give itself rows"},
                     {write(own, "update thing by r;"), "could give itself rows"},
                     {write('!' + own), "cannot be negated"},
                     {write("exists(visits where by_whom == caller)"), "needs `by REFERENCE`"},
                     {write("exists(visits by note)"), "`note` is not a reference to `things`"},
                     {write("exists(visits by thing where fee > 1)"), "only public members"},
                     {write("exists(visit by thing)"), "no collection `visit`"},
                     {write("revoked(who)"), "cannot test `revoked`"}})
        EXPECT_THAT(find_rights_error(source), testing::HasSubstr(words)) << source;
    auto adding = write(own);
    adding.replace(adding.rfind("clerk"), 5, "r");
    EXPECT_THAT(find_rights_error(adding), testing::HasSubstr("it may add records to `visits`"));
}

TEST(RightsChecker, that_release_0_6_0_lacks_are_described_where_it_opens_nothing) {
    for (const char* right :
         {"read by r without history;", "read by r if exists(things by same);"}) {
        const auto source =
            write_rights_source("same?: ref things; erase by boss;" + std::string{right});
        const auto rights =
            base::loose::part_or_null(contract_payload(compile(source, 4).value(), source, {}),
                                      {"collections", "things", "rights"});
        EXPECT_EQ(rights.find("read"), nullptr) << right;
        EXPECT_NE(rights.find("narrow_read"), nullptr) << right;
    }
}

TEST(RightsChecker, do_not_bind_written_actions_and_the_compiler_says_so) {
    const auto count_warnings = [](const char* rights, const std::string& statement) {
        const auto contract =
            compile(write_rights_source(rights) + "action a(k: ref things) {" + statement + '}');
        return std::ranges::count_if(contract.value().warnings, [](const Diagnostic& warning) {
            return warning.message.contains("do not bind this write");
        });
    };
    constexpr const char* kDivided = "update by clerk; update n by r;";
    EXPECT_EQ(count_warnings(kDivided, "if (true) { things[k].n = 1; }"), 1);
    EXPECT_EQ(count_warnings(kDivided, "delete things[k];"), 1);
    EXPECT_EQ(count_warnings(kDivided, "things[k].done = true;"), 0);
    EXPECT_EQ(count_warnings("read by r if done;", "things[k].done = true;"), 1);
    EXPECT_EQ(count_warnings("update by clerk;", "things[k].n = 1;"), 0);
}

TEST(RightsChecker, are_described_formatted_and_documented) {
    const std::string source = R"(contract c;
// All things.
collection things {
    key id: int;
    name: private string was surname;
    state: string("a", "b") default "b";
    // Only the name.
    update name by desk if id > 1;
    create, update by clerk;
    create with any state by importer;
    step state from "b" to "a" by head with reason label "Go";
    read surname by trainee if state in ["a"];
}
view "Go" = things;
labels "de" { "Go": "Los"; }
)";
    const auto token = contract_payload(compile(source).value(), source, {});
    const auto part = [&](std::initializer_list<std::string_view> path) {
        return base::loose::part_or_null(token, path);
    };
    EXPECT_EQ(part({"collections", "things", "rights"}), base::parse_json(R"({
        "read": [{"columns": ["name"], "condition": "state in [\"a\"]", "roles": ["trainee"],
                  "where": [{"member": "state", "op": "in", "value": ["a"]}]}],
        "states": {"state": {"creators": ["importer"], "first": "b"}},
        "steps": [{"column": "state", "from": ["b"], "label": "Go", "reason": true,
                   "roles": ["head"], "to": "a"}],
        "update": [{"columns": ["name"], "condition": "id > 1", "roles": ["desk"],
                    "where": [{"member": "id", "op": "gt", "value": 1}]},
                   {"roles": ["clerk"]}]})")
                                                             .value());
    EXPECT_EQ(base::write_json(part({"powerful_roles"})), R"(["trainee"])");
    EXPECT_EQ(base::write_json(part({"description", "labels", "de"})),
              R"({"step:Go":"Los","view:Go":"Los"})");
    EXPECT_EQ(format_source(source).value(), source);
    EXPECT_EQ(read_documentation(source).actions.at("update_thing").comment, "All things.");
}

}  // namespace lang
