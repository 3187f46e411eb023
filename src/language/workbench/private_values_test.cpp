// SPDX-License-Identifier: Apache-2.0
// Tests the type `private T`, from the compiler to the tests of contracts.
#include <gtest/gtest.h>

#include "contract/disclosure.hpp"
#include "workbench/fuzz.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

const std::string kPeople = R"(
type Person { name: private string(1..9); age?: private int; home?: private { city: string; };
              notes?: [private string](0..5); }
collection people: Person;
action put(id: string(1..9), p: Person) { people[id] = p; emit("Put", p); }
)";

/// Returns the messages of the errors, or else those of the warnings, one in each line.
std::string messages_of(const std::string& source) {
    const auto contract = lang::compile(source);
    std::string text;
    for (const auto& diagnostic : contract ? contract->warnings : contract.error())
        text += (text.empty() ? "" : "\n") + diagnostic.message;
    return text;
}

std::string messages_of_body(const std::string& body) {
    return messages_of(kPeople + "action a(p: Person) { " + body + " }");
}

}  // namespace

TEST(PrivateValues, cannot_be_read) {
    for (const char* use : {"p.name + \"x\"", "p.age < 18", "-p.age", "len(p.name)", "p.name[0]",
                            "p.home.city", "json(p.name)", "string(p.name)", "sha256(p.name)",
                            "people[p.name]", "push(p.name, 1)", "p.home with { city: 1 }"})
        EXPECT_EQ(messages_of_body("let x = " + std::string{use} + ';'),
                  "a contract cannot read a private value")
            << use;
    EXPECT_EQ(messages_of_body("for (x in p.name) { }"), "a contract cannot read a private value");
    EXPECT_EQ(messages_of_body("fail(json(p));"), "argument 1 of `json` must be value, not Person");
    const auto contract = lang::compile("action a(x: private bool) { if (x) { } }");
    EXPECT_TRUE(contract.error().at(0).hint.contains("not every node may know"));
}

TEST(PrivateValues, cannot_be_compared) {
    for (const char* use : {"p.name == \"Zoë\"", "1 != p.age", "p.name == p.name", "p == p"})
        EXPECT_EQ(messages_of_body("let x = " + std::string{use} + ';'),
                  "a contract cannot compare private values")
            << use;
}

TEST(PrivateValues, cannot_be_made_by_a_contract) {
    EXPECT_EQ(messages_of_body("p.name = caller;"),
              "the assigned value must be private string, not string");
    EXPECT_EQ(messages_of_body("p.name = p.age;"),
              "the assigned value must be private string, not private int");
    EXPECT_EQ(messages_of_body("fail(none);"),
              "`none` can only be used in place of a private value");
    for (const char* source :
         {"type T { _sd: int; }", "action a(_sd: int) { }",
          "action a() { let x = { \"...\": caller }; }", "action a() { let x = { \"_sd\": 1 }; }"})
        EXPECT_TRUE(messages_of(source).contains("is reserved for private values")) << source;
}

TEST(PrivateValues, need_a_type_that_nodes_can_check) {
    EXPECT_EQ(messages_of(kPeople + "collection c: private Person;"),
              "a private value cannot contain another private value");
    EXPECT_EQ(messages_of("action a(x: private [value]) { }"),
              "a private value cannot contain a `value`");
    std::string choices = "\"0\"";
    for (int i = 1; i < 257; ++i) choices += ",\"" + std::to_string(i) + '"';
    EXPECT_EQ(messages_of("action a(x: private string(" + choices + ")) { }"),
              "nodes could not check a private parameter of `a`");
}

TEST(PrivateValues, cause_a_warning_if_no_action_clears_them) {
    const std::string warning = "no action clears the private value `people[…].name`";
    EXPECT_EQ(messages_of_body("people[caller] = { name: p.name };"), warning);
    EXPECT_EQ(messages_of_body("delete people[caller];"), "");
    EXPECT_EQ(messages_of_body(
                  "p.name = none; people[caller] = p with { age: none, home: none, notes: [] };"),
              "");
    EXPECT_TRUE(messages_of_body("p.name = none;").contains(warning));
    const std::string function = kPeople + "function f() { delete people[caller]; }";
    EXPECT_TRUE(messages_of(function).contains(warning));
    EXPECT_EQ(messages_of(function + "action a() { f(); }"), "");
    EXPECT_EQ(messages_of("collection c: private int; action a() { c[caller] = none; }"), "");
    EXPECT_EQ(messages_of("collection c: private int; action a() { let x = c[caller]; }"), "");
}

TEST(PrivateValues, are_plain_in_tests_and_digests_in_calls) {
    const auto source = kPeople + R"jot(
        action clear(id: string) {
            require(people[id].name != none, "cleared");
            people[id].name = none;
        }
        action copy(id: string) { people[id].notes = [people[id].name]; }
        test "t" {
            given people["g"] = { name: "Zoë", home: { city: "Ulm" }, notes: ["Zoë"] };
            expect people["g"].home.city == "Ulm";
            put("a", { name: people["g"].name, age: null, notes: ["Zoë"] }) by "x";
            expect event "Put", { name: "Zoë", age: null, notes: ["Zoë"] };
            expect people["a"].name == "Zoë" && people["a"].age != none;
            put("a", { name: "" }) by "x" fails "/p/name: minLength is 1";
            copy("a") by "x" fails "the record has the same private value twice (PUT, -21)";
            clear("g") by "x";
            clear("g") by "x" fails "cleared";
            expect people["g"].name == none;
        })jot";
    const auto contract = lang::compile(source);
    ASSERT_TRUE(contract.has_value()) << messages_of(source);
    const auto result = run_tests(*contract).at(0);
    EXPECT_FALSE(result.failure.has_value()) << format_diagnostic(*result.failure, source, "");
    for (const auto& call : result.calls) {
        EXPECT_FALSE(base::write_json(call.action).contains("Zoë"));
        EXPECT_FALSE(base::write_json(call.before.to_json()).contains("Zoë"));
    }
}

TEST(PrivateValues, are_new_digests_or_none_in_random_calls) {
    std::set<std::string> digests;
    run_random_calls(*lang::compile(kPeople), 100, 1, [&](const RandomCall& call) {
        EXPECT_EQ(call.report.refusal, "");
        const auto* digest = contract::digest_in(*call.action.find("p")->find("name"));
        EXPECT_TRUE(digest == nullptr || digests.insert(*digest).second);
        return true;
    });
    EXPECT_GT(digests.size(), 50U);
    EXPECT_LT(digests.size(), 100U);
}

}  // namespace workbench
