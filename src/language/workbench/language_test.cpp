// SPDX-License-Identifier: Apache-2.0
// Tests the contract language with contracts that contain their own tests.
#include <gtest/gtest.h>

#include <algorithm>

#include "lang/builtins.hpp"
#include "tests/source_tree.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

void expect_tests_pass(const std::string& source) {
    const auto contract = lang::compile(source);
    if (!contract) {
        for (const auto& fault : contract.error())
            ADD_FAILURE() << format_diagnostic(fault, source, "source");
        return;
    }
    EXPECT_FALSE(contract->tests.empty());
    for (const auto& result : run_tests(*contract)) {
        EXPECT_FALSE(result.failure.has_value())
            << result.name << "\n"
            << (result.failure ? format_diagnostic(*result.failure, source, "source") : "");
    }
}

/// A contract whose action emits the value of an expression, and a test for it.  The end of the
/// source is missing: the error message if `value` is empty, and `; }`.
std::string contract_for(const std::string& expression, const std::string& value) {
    return "collection c: int; collection r: { n: int; t: string; o?: string; };\n"
           "action a() { emit(\"is\", " +
           expression + "); }\ntest \"" + (value.empty() ? "fails" : "computes") +
           "\" { given c[\"k\"] = 7; given r[\"k\"] = { n: 1, t: \"x\" }; " +
           (value.empty() ? "a() by \"bob\" fails " : "a() by \"bob\"; expect event \"is\", ") +
           value;
}

struct Example {
    std::string expression;
    std::string value;  // or a part of an error message
};

}  // namespace

TEST(Language, computes_expressions) {
    const std::vector<Example> examples{
        {"1 + 2 * 3 - 4", "3"},
        {"(1 + 2) * 3", "9"},
        {"7 / 2", "3"},
        {"-7 / 2", "-3"},
        {"-7 % 2", "-1"},
        {"-(3 - 5)", "2"},
        {"1 < 2", "true"},
        {"2 <= 1", "false"},
        {"2 >= 2 && !(1 > 2)", "true"},
        {"1 == 2 || 3 != 4", "true"},
        {"true == false", "false"},
        {"\"a\" + \"b\" + text(12)", "\"ab12\""},
        {"\"ä\" == \"a\"", "false"},
        {"len(\"äöü\")", "3"},
        {"len([1, 2])", "2"},
        {"slice(\"hello\", 1, 3)", "\"ell\""},
        {"json({ b: 1, a: [true, \"x\"] })", "\"{\\\"a\\\":[true,\\\"x\\\"],\\\"b\\\":1}\""},
        {"sha256(\"abc\")", "\"ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad\""},
        {"caller", "wallet(\"bob\")"},
        {"height", "1"},
        {"time", "1700000000"},
        {"has_role(\"clerk\")", "false"},
        {"is_wallet(caller)", "true"},
        {"is_wallet(\"nobody\")", "false"},
        {"c[\"k\"] + 1", "8"},
        {"exists(c[\"k\"])", "true"},
        {"exists(c[\"l\"]) || exists(r[\"k\"].o)", "false"},
        {"r[\"k\"].t + \"y\"", "\"xy\""},
        {"r[\"k\"] with { n: 5, m: c[\"k\"] }", "{ n: 5, t: \"x\", m: 7 }"},
        {"[c[\"k\"], 2, c[\"k\"] * c[\"k\"]]", "[7, 2, 49]"},
        {"[10, 20, 30][1]", "20"},
        {"push([1], c[\"k\"])", "[1, 7]"},
        {"{ a: { b: c[\"k\"] } }.a.b", "7"},
        {"4_503_599_627_370_496 * 2 - 1", "9007199254740991"},
        {"text(-5)", "\"-5\""},
        {"int(c[\"k\"])", "7"},
        {"bool(r[\"k\"].n == 1)", "true"},
        {"string(r[\"k\"].t)", "\"x\""}};
    for (const auto& [expression, value] : examples)
        expect_tests_pass(contract_for(expression, value) + "; }");
    for (const auto& builtin : lang::builtins())
        EXPECT_TRUE(std::ranges::any_of(examples,
                                        [&](const Example& example) {
                                            return example.expression.contains(
                                                std::string{builtin.name} + '(');
                                        }))
            << "add an example for " << builtin.name;
}

TEST(Language, has_a_description_of_every_built_in_function) {
    const auto page = source_tree::read("docs/CONTRACTS.md");
    for (const auto& builtin : lang::builtins())
        EXPECT_TRUE(page.contains("| `" + std::string{builtin.name} + '('))
            << "docs/CONTRACTS.md does not describe " << builtin.name;
}

TEST(Language, traps_where_an_expression_has_no_value) {
    const std::string most = "9_223_372_036_854_775_807";
    for (const auto& [expression, message] :
         std::vector<Example>{{most + " + c[\"k\"]", "the number does not fit 64 bits"},
                              {"0 - " + most + " - c[\"k\"]", "the number does not fit 64 bits"},
                              {most + " * c[\"k\"]", "the number does not fit 64 bits"},
                              {"1 / (c[\"k\"] - 7)", "division by zero"},
                              {"1 % (c[\"k\"] - 7)", "division by zero"},
                              {most, "53 bits"},
                              {"[1][c[\"k\"]]", "not"},
                              {"r[\"none\"].n", "not"}}) {
        const auto source = contract_for(expression, "") + "\"?\"; }";
        const auto contract = lang::compile(source);
        ASSERT_TRUE(contract.has_value()) << expression;
        const auto result = run_tests(*contract).at(0);
        EXPECT_EQ(result.calls.at(0).report.result.status, contract::Status::trapped)
            << expression << ": " << result.calls.at(0).report.refusal;
    }
}

TEST(Language, compares_numbers_of_64_bits) {
    expect_tests_pass("function less(a: int, b: int): bool { return a < b; }\n"
                      "action a(x: int, y: int) {\n"
                      "    let most = 9_223_372_036_854_775_807;\n"
                      "    require(less(-most, most) && !less(most, -most), \"wrapped\");\n"
                      "    require(-most < x && x < most && y > -most, \"range\");\n"
                      "}\n"
                      "test \"t\" { a(-9007199254740991, 9007199254740991) by \"x\"; }");
}

TEST(Language, runs_loops_branches_and_functions) {
    expect_tests_pass(R"(
const LIMIT = 5;
collection out: int;
collection words: string;

function square(n: int): int {
    return n * n;
}
function sum_of(list: [int]): int {
    let sum = 0;
    for (n in list) {
        if (n == 3) {
            continue;
        }
        if (n > LIMIT) {
            break;
        }
        sum = sum + square(n) + square(0);
    }
    return sum;
}
function sign(n: int): string {
    if (n < 0) {
        return "minus";
    } else if (n == 0) {
        return "zero";
    }
    return "plus";
}
function note(key: string, text: string) {
    if (text == "zero") {
        return;
    }
    words[key] = text;
}
action a(list: [int]) {
    out["sum"] = sum_of(list);
    out["both"] = square(2) + square(3) * square(square(1));
    let n = 0;
    let total = 0;
    while (n < 100 && total < 20) {
        n = n + 1;
        if (n % 2 == 0) { continue; }
        total = total + n;
    }
    out["n"] = n;
    note("a", sign(-1));
    note("b", sign(0));
    note("c", sign(1));
    let joined = "";
    for (word in ["x", "y", "z"]) {
        for (other in [1, 2]) {
            joined = joined + word + text(other);
        }
    }
    words["joined"] = joined;
}
test "t" {
    a([1, 2, 3, 4, 9, 1]) by "x";
    expect out["sum"] == 21;
    expect out["both"] == 13;
    expect out["n"] == 9;
    expect words["a"] == "minus";
    expect !exists(words["b"]);
    expect words["c"] == "plus";
    expect words["joined"] == "x1x2y1y2z1z2";
    a([]) by "x";
    expect out["sum"] == 0;
}
)");
}

TEST(Language, reads_changes_and_deletes_records) {
    expect_tests_pass(R"(
type Inner { n: int; flag: bool; }
type Outer { inner: Inner; tags: [string]; note?: string; }
collection outers: Outer;
collection flags: bool;
collection anything: value;

function key(): string {
    return "k";
}
action make(outer: Outer) {
    outers["k"] = outer;
    flags["set"] = outer.inner.flag;
    anything["n"] = outer.inner.n;
    anything["all"] = outer;
}
action change() {
    outers[key()].inner.n = outers["k"].inner.n + 1;
    outers[key() + ""].inner.flag = !outers["k"].inner.flag;
    let copy = outers["k"];
    copy.note = "changed";
    copy.tags = push(copy.tags, "new");
    require(!exists(outers["k"].note), "the record changed with its copy");
    outers["copy"] = copy;
    anything["n"] = int(anything["n"]) + int(anything["all"].inner.n);
    if (flags["set"]) {
        delete flags["set"];
    }
}
test "t" {
    make({ inner: { n: 1, flag: true }, tags: ["a"] }) by "x";
    expect flags["set"] == true;
    change() by "x";
    expect outers["k"] == { inner: { n: 2, flag: false }, tags: ["a"] };
    expect outers["copy"] == { inner: { n: 2, flag: false }, tags: ["a", "new"], note: "changed" };
    expect anything["n"] == 2;
    expect !exists(flags["set"]);
}
)");
}

TEST(Language, converts_numbers_and_booleans_that_are_used_as_a_value) {
    expect_tests_pass(R"(
function same(v: value): value {
    return v;
}
function answer(): value {
    return 42;
}
action a(n: int) {
    let v = same("text");
    v = n;
    emit("is", [v, same(n), same(n > 1), answer()]);
}
test "t" {
    a(7) by "x";
    expect event "is", [7, 7, true, 42];
}
)");
}

TEST(Language, reads_items_of_a_list_that_was_empty_as_a_value) {
    expect_tests_pass(R"(
action a(n: int) {
    let list = [];
    list = push(list, n);
    let sum = int(list[0]);
    for (item in list) { sum = sum + int(item); }
    emit("is", sum);
}
test "t" {
    a(7) by "x";
    expect event "is", 14;
}
)");
    EXPECT_FALSE(
        lang::compile("action a() { let list = []; emit(\"is\", list[0] + 1); }").has_value());
}

TEST(Language, skips_the_right_side_of_a_condition_that_is_decided) {
    expect_tests_pass(R"(
collection c: int;
action a(k: string) {
    let seen = exists(c[k]) && c[k] > 1;
    let either = !exists(c[k]) || c[k] > 1;
    emit("is", [seen, either]);
}
test "t" {
    a("none") by "x";
    expect event "is", [false, true];
    given c["k"] = 1;
    a("k") by "x";
    expect event "is", [false, false];
    given c["k"] = 2;
    a("k") by "x";
    expect event "is", [true, true];
}
)");
}

TEST(Language, reports_what_a_failed_test_found) {
    const std::string source = R"(collection c: int;
action a(n: int(0..9)) { require(n > 0, "no"); c["k"] = n; emit("said", n); }
test "value" { a(1) by "x"; expect c["k"] == 2; }
test "no failure" { a(1) by "x" fails "no"; }
test "other failure" { a(0) by "x" fails "yes"; }
test "limit" { a(10) by "x"; }
test "event" { a(1) by "x"; expect event "said", 2; }
test "record" { expect c["k"] == 1; }
test "passes" { a(1) by "x"; expect event "said"; }
action b() { fail(""); }
test "no message" { b() by "x"; }
test "expects no message" { a(1) by "x" fails ""; }
test "no members" { expect 5 with { a: 1 } == 5; }
)";
    const auto contract = lang::compile(source);
    ASSERT_TRUE(contract.has_value());
    std::string all;
    for (const auto& result : run_tests(*contract))
        all += result.name + ": " +
               (result.failure ? std::to_string(result.failure->position.line) + " " +
                                     result.failure->message + " | " + result.failure->hint
                               : "ok") +
               "\n";
    EXPECT_EQ(all, "value: 3 this is not true | the left side is 1, the right side is 2\n"
                   "no failure: 4 this call did not fail | \n"
                   "other failure: 5 this call failed with another message | the message is: no\n"
                   "limit: 6 this call failed: /n: maximum is 9 | \n"
                   "event: 7 the last call did not emit this event | it emitted said: 1\n"
                   "record: 8 c[\"k\"] does not exist | \n"
                   "passes: ok\n"
                   "no message: 11 this call failed: refused without a message | \n"
                   "expects no message: 12 this call did not fail | \n"
                   "no members: 13 `with` changes members, and this value has none | \n");
}

TEST(Language, refuses_given_values_that_cannot_be_records) {
    for (const auto& [value, message] :
         std::vector<Example>{{"9_007_199_254_740_991 + 1", "at most 53 bits"},
                              {"9_223_372_036_854_775_807", "at most 53 bits"},
                              {"-9_007_199_254_740_991 - 1", "at most 53 bits"}}) {
        const auto contract = lang::compile("collection c: value; action a() { }\ntest \"t\" { "
                                            "given c[\"k\"] = " +
                                            value + "; expect c[\"k\"] == 1; }");
        ASSERT_TRUE(contract.has_value()) << value;
        const auto result = run_tests(*contract).at(0);
        ASSERT_TRUE(result.failure.has_value()) << value;
        EXPECT_NE(result.failure->message.find(message), std::string::npos)
            << value << ": " << result.failure->message;
    }
    std::string doubled = "collection c: value; action a() { }\ntest \"t\" { given c[\"k\"] = [1];";
    for (int i = 0; i < 30; ++i) doubled += " given c[\"k\"] = [c[\"k\"], c[\"k\"]];";
    const auto contract = lang::compile(doubled + " }");
    ASSERT_TRUE(contract.has_value());
    const auto result = run_tests(*contract).at(0);
    ASSERT_TRUE(result.failure.has_value());
    EXPECT_EQ(result.failure->message, "this value cannot be a record");
}

}  // namespace workbench
