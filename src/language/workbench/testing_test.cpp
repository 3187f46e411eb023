// SPDX-License-Identifier: Apache-2.0
// The statements of tests and invariants, and what a failure tells the author.
#include "workbench/testing.hpp"

#include <gtest/gtest.h>

#include "lang/documentation.hpp"
#include "workbench/coverage.hpp"
#include "workbench/trace.hpp"

namespace workbench {

namespace {

constexpr const char* kShop = R"(contract shop;
// Something to sell.
collection goods {
    key id: string(1..8);
    code?: string(1..8) unique was number;
    price: decimal(3) default 1;
    note?: private string was remark;
    create, delete;
}
collection sales {
    key good: ref goods;
    key day: date;
    units: int(1..99);
    check day <= today, "not yet";
    // Records a sale.
    create;
}
action reprice(good: ref goods, price: decimal(3)) {
    let until = today + 30 days;
    goods[good].price = price;
    emit("repriced", { price, until, time });
}
)";

/// Returns "ok", the first error, or the failure of the first test.
std::string run_first_test(const std::string& source) {
    const auto contract = lang::compile(source);
    const auto failure = contract ? run_tests(*contract).at(0).failure : contract.error().at(0);
    if (!failure) return "ok";
    return failure->message + (failure->hint.empty() ? "" : " | " + failure->hint);
}

std::string run_in_shop(const std::string& steps, const std::string& declarations = {}) {
    return run_first_test(kShop + declarations + "test \"t\" {" + steps + "}");
}

}  // namespace

TEST(Tests, set_the_time_and_use_variables_dates_decimals_and_keys) {
    EXPECT_EQ(run_in_shop(R"(
        at 2027-03-01;
        let good = { id: "A", price: 1.5 };
        create_good(good) by "ann";
        expect goods["A"] == good with { revision: 1 } && text(goods["A"].price) == "1.500";
        let later = today + 30 days;
        create_sale({ good: "A", day: later, units: 2 }) by "ann" fails "not yet";
        at later;
        at time + 60;
        for (n in [1, 2, 3]) { create_sale({ good: "A", day: today - n, units: n }) by "ann"; }
        expect len(sales) == 3 && len("äb") == 2 && sales["A", 2027-03-30].units == 1;
        expect sum(s.units * goods[s.good].price for s in sales where s.units > 1) == 7.5;
        expect count(id, s in sales where id == key("A", s.day)) == 3;
        reprice("A", 2) by "ann";
        expect event "repriced", { price: 2.0, until: 2027-04-30, time: 1_806_451_260 };)"),
              "ok");
}

TEST(Tests, see_the_current_form_of_given_records_and_their_rules) {
    EXPECT_EQ(run_in_shop(R"(
        given goods["A"] = { id: "A", number: "7", remark: "old" };
        expect goods["A"] == { id: "A", code: "7", note: "old", price: 1, revision: 0 };
        create_good({ id: "B", code: "7" }) by "ann"
            fails "goods[\"B\"].code is already used by another record";
        given goods["A"] = { id: "A", code: "8" };
        create_good({ id: "B", code: "7" }) by "ann";
        given sales["B", today] = { good: "B", day: today, units: 1 };
        delete_good("B") by "ann"
            fails "goods[\"B\"] cannot be deleted while a record of sales refers to it";)"),
              "ok");
}

TEST(Tests, explain_their_mistakes) {
    const std::string digits = "let d = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];";
    const std::string loops = "for (a in d) { for (b in d) { for (c in d) { for (e in d) {";
    for (const auto& [steps, expected] : std::vector<std::pair<std::string, std::string>>{
             {"at 30 days;", "`at` needs a date"},
             {"at 1969-12-31;", "`at` needs a date"},
             {"expect 9999-12-31 + 1 day > today;", "not in the years 1 to 9999"},
             {"expect today < 5;", "must be numbers, or both dates"},
             {"expect 0.1 + 0.2 == 0.4;", "the left side is 0.3, the right side is 0.4"},
             {R"(reprice("A", 1.2345) by "ann";)", "this call failed: /price: "},
             {R"(create_good({ id: "A" }) by "ann"; let g = goods["A"]; expect g.code == "1";)",
              R"(goods["A"] has no member code)"},
             {"for (n in [1]) { let m = n; } expect m == 1;", "unknown name `m`"},
             {R"(for (n in [1]) { sell(n) by "ann"; })", "this file has no action `sell`"},
             {"expect len(shop_index) == 0;", "unknown name `shop_index`"},
             {digits + loops + R"(reprice("A", 1) by "a" fails "there is no good A"; }}}})",
              "this test is too long"},
             {digits + loops + loops + "}}}} }}}}", "this takes too long"}})
        EXPECT_TRUE(run_in_shop(steps).contains(expected)) << steps << ": " << run_in_shop(steps);
}

TEST(Tests, leave_the_new_words_free_as_names) {
    EXPECT_EQ(run_first_test(R"(const today = 5; collection invariant: int;
        function sum(count: int): int { return count; }
        action at(where: int) { invariant["k"] = sum(where); }
        action count(n: int) { }
        test "t" { at(today) by "ann"; count(1) by "ann";
            at (time + 1); expect invariant["k"] == 5; })"),
              "ok");
}

TEST(Invariants, are_checked_after_each_call) {
    const std::string invariant = R"(invariant "sold goods have a price" {
        for (good in goods where count(s in sales where s.good == good.id) > 0) {
            expect good.price > 0;
        }
    })";
    const std::string steps = R"(create_good({ id: "A", price: 0 }) by "ann";)";
    EXPECT_EQ(run_in_shop(steps, invariant), "ok");
    EXPECT_EQ(run_in_shop(steps + R"(create_sale({ good: "A", day: today, units: 1 }) by "ann";)",
                          invariant),
              R"(after this call, the invariant "sold goods have a price" does not hold | this is )"
              R"(not true for goods["A"]: the left side is 0.000, the right side is 0 (line 25))");
}

TEST(Invariants, only_read_and_are_not_for_actions) {
    EXPECT_TRUE(run_in_shop("", R"(invariant "i" { at today; })")
                    .starts_with("an invariant can only read records"));
    EXPECT_TRUE(run_in_shop("", R"(action a() { emit("n", count(g in goods)); })")
                    .starts_with("only tests and invariants can use `count`"));
}

TEST(Traps, name_the_record_the_member_and_the_line) {
    const auto run = [](const std::string& body, const std::string& end = ";") {
        return run_first_test(
            "collection c: { at: string; list: [{ n: int; }]; o?: int; }; collection v: value;\n"
            "action a(p: { q?: string; }) { " +
            body +
            " }\ntest \"t\" { given v[\"k\"] = 1; "
            "given c[\"A1\"] = { list: [{ n: \"x\" }] }; a({}) by \"ann\"" +
            end + " }");
    };
    for (const auto& [body, expected] : std::vector<std::pair<std::string, std::string>>{
             {R"(v["k"] = { at: c["A1"].at };)", R"(c["A1"] has no member at (line 2))"},
             {R"(c["B"].at = "x";)", R"(c["B"] does not exist (line 2))"},
             {R"(emit("e", c["A1"].list[3]);)", R"(c["A1"].list has no item 3 (line 2))"},
             {R"(emit("e", c["A1"].list[0].n);)",
              R"(c["A1"].list[0].n is not an integer (line 2))"},
             {R"(emit("e", (c["A1"] with { o: 1 }).at);)", R"(c["A1"] has no member at (line 2))"},
             {R"(delete v[p.q];)", "the argument p has no member q (line 2)"},
             {R"(emit("e", [1][int(v["k"])]);)", "the list has no item 1 (line 2)"},
             {R"(emit("e", 1 / (int(v["k"]) - 1));)", "division by zero (line 2)"},
             {"v[\"d\"] = {}; let x = v[\"d\"]; let i = 0; "
              "while (i < 100) { x.a = {}; x = x.a; i = i + 1; } emit(\"e\", { b: x.b });",
              "the value has no member b (line 2)"},
             // Other values are missing between the read and the use.
             {"let at = c[\"A1\"].at; for (x in [1]) {}\n"
              "if (!exists(c[\"A1\"].o)) { emit(\"e\", { at }); }",
              R"(c["A1"] has no member at (line 3))"}})
        EXPECT_EQ(run(body), "this call failed: " + expected) << body;
    for (const char* text :
         {R"(c[\"A1\"] has no member at)", R"(c[\"A1\"] has no member at (line 2))",
          "the value does not exist (SET, -23)"})
        EXPECT_EQ(run(R"(v["k"] = { at: c["A1"].at };)", " fails \"" + std::string{text} + "\";"),
                  "ok");
}

TEST(Trace, shows_dates_decimals_and_only_the_rules_of_generated_code) {
    const auto source = std::string{kShop} + R"(test "t" {
        at 2027-03-01; create_good({ id: "A" }) by "ann"; reprice("A", 2.5) by "ann"; })";
    const auto contract = lang::compile(source).value();
    const auto call = run_tests(contract).at(0).calls.at(1);
    const auto& action = find_action(contract, "reprice");
    std::string text;
    for (const auto& line : trace(action, source, make_function(action), call.action, call.caller,
                                  call.block, call.before, Detail::statements)
                                .lines)
        text += line + '\n';
    for (const char* part : {"price = 2.500\n", "until = 2027-03-31\n", "    5  code?: "})
        EXPECT_TRUE(text.contains(part)) << text;
    for (const char* part : {"collection goods", "existed"})
        EXPECT_FALSE(text.contains(part)) << text;
}

TEST(Coverage, counts_written_code_and_lists_untested_rules) {
    const auto contract = lang::compile(std::string{kShop} + R"(test "t" {
        create_good({ id: "A" }) by "ann";
        reprice("A", 2) by "ann";
        reprice("B", 2) by "ann" fails "there is no good B";
        create_sale({ good: "A", day: today + 1, units: 1 }) by "ann" fails "not yet"; })")
                              .value();
    const auto calls = measure(contract, run_tests(contract));
    for (const auto& action : compute_coverage(contract, calls)) {
        EXPECT_EQ(action.is_generated, action.action != "reprice");
        EXPECT_EQ(action.applied_calls,
                  action.action == "reprice" || action.action == "create_good" ? 1U : 0U);
        EXPECT_TRUE(action.missed.empty()) << action.action;
    }
    std::string untested;
    for (const auto& rule : find_untested_rules(contract, calls))
        untested += std::to_string(rule.line) + ' ' + rule.word + ';';
    EXPECT_EQ(untested, "5 unique;11 ref;");
}

TEST(Documentation, has_comments_and_examples_for_generated_actions) {
    const auto source = std::string{kShop} + R"(test "t" {
        create_good({ id: "A", price: 1.5 }) by "ann";
        create_sale({ good: "A", day: 2020-01-01, units: 1 }) by "ann"; })";
    const auto good = lang::read_documentation(source).actions.at("create_good");
    EXPECT_EQ(good.comment, "Something to sell.");
    EXPECT_EQ(base::write_json(good.calls), R"([{"record":{"id":"A","price":"1.500"}}])");
    const auto sale = lang::read_documentation(source).actions.at("create_sale");
    EXPECT_EQ(sale.comment, "Records a sale.");
    EXPECT_EQ(base::write_json(sale.calls),
              R"([{"record":{"day":"2020-01-01","good":"A","units":1}}])");
}

}  // namespace workbench
