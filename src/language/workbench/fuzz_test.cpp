// SPDX-License-Identifier: Apache-2.0
#include "workbench/fuzz.hpp"
#include "tests/source_tree.hpp"
#include "workbench/testing.hpp"

#include <gtest/gtest.h>

namespace workbench {

namespace {

lang::Contract compiled(const std::string& source) {
    auto contract = lang::compile(source);
    if (!contract)
        ADD_FAILURE() << lang::format_diagnostic(contract.error().at(0), source, "source");
    return std::move(contract).value();
}

/// Returns the calls of the printed test, after it has checked that this test fails too.
std::string find_shortest_calls(const std::string& source, std::uint64_t seed, const char* reason) {
    const auto failure = fuzz(compiled(source), 20'000, seed).failure.value();
    EXPECT_TRUE(failure.reason.contains(reason)) << failure.reason;
    const auto pasted = run_tests(compiled(source + failure.test)).at(0);
    EXPECT_TRUE(pasted.failure.has_value()) << failure.test;
    EXPECT_EQ(pasted.calls.back().action, failure.last.action) << failure.test;
    EXPECT_EQ(pasted.calls.back().report.refusal, failure.last.report.refusal) << failure.test;
    return failure.test.substr(failure.test.find('\n') + 1);
}

constexpr const char* kClub = R"(contract club;
collection members owned {
    key id: int(1..9);
    name: private(owner) string(1..20);
    create, update, delete by clerk;
}
collection fees owned {
    key member: ref members;
    key due: date;
    amount: decimal(2);
    paid: bool initial false;
    check amount > 0.00 && amount < 100.00;
    create, update, delete by clerk;
}
collection totals: decimal(2);
action pay(fee: ref fees) by clerk {
    require(!fees[fee].paid && fees[fee].due < today, "it is not due");
    fees[fee].paid = true;
    let total = fees[fee].amount;
    if (exists(totals["paid"])) { total = total + totals["paid"]; }
    totals["paid"] = total;
}
)";

}  // namespace

TEST(Fuzz, finds_and_reduces_a_call_that_traps) {
    const std::string source =
        "collection shares: int;\n"
        "type Part { name: string(1..40); among: int(0..50); more?: [int]; }\n"
        "action keep(key: string(1..20), n: int(0..1_000)) { shares[key] = n; }\n"
        "action divide(key: string(1..20), part: Part) {\n"
        "    require(exists(shares[key]), \"no such share\");\n"
        "    shares[key] = shares[key] / part.among;\n"
        "}\n";
    for (const std::uint64_t seed : {1U, 2U, 3U})
        EXPECT_EQ(find_shortest_calls(source, seed, "division by zero (line 6)"),
                  "    keep(\"a\", 0) by \"alice\";\n"
                  "    divide(\"a\", { among: 0, name: \"a\" }) by \"alice\";\n}");
    const auto contract = compiled(source);
    EXPECT_EQ(fuzz(contract, 20'000, 1).failure->test, fuzz(contract, 20'000, 1).failure->test);
}

TEST(Fuzz, reduces_a_broken_invariant_to_the_shortest_series) {
    const auto source = std::string{kClub} + R"(invariant "the total is right" {
        for (total in totals) { expect total == sum(f.amount for f in fees where f.paid); }
    })";
    // A member, a fee, its payment, and an update or a deletion.
    for (const std::uint64_t seed : {1U, 2U, 3U}) {
        const auto calls = find_shortest_calls(source, seed, R"(not true for totals["paid"])");
        std::size_t count = 0;
        for (auto at = calls.find(" by "); at != std::string::npos; at = calls.find(" by ", at + 1))
            ++count;
        EXPECT_EQ(count, 4U) << calls;
    }
}

TEST(Fuzz, applies_each_action_of_declared_collections) {
    const auto report = fuzz(compiled(kClub), 2'000, 1);
    EXPECT_FALSE(report.failure.has_value()) << report.failure->reason;
    EXPECT_TRUE(report.never_applied.empty()) << *report.never_applied.begin();
    EXPECT_GT(report.applied, 500);
}

TEST(Fuzz, advances_the_time_and_names_wallets_in_an_older_source) {
    const auto calls = find_shortest_calls(
        "collection since: int;\n"
        "action join() { since[caller] = time; }\n"
        "action greet(id: string(43..43)) {\n"
        "    require(is_wallet(id) && exists(since[id]) && time > since[id] + 900_000, \"new\");\n"
        "    emit(\"greeted\", since[\"nobody\"]);\n"
        "}\n",
        1, R"(since["nobody"] does not exist (line 5))");
    EXPECT_TRUE(calls.contains("    at time + ") && calls.contains("greet(wallet(\"")) << calls;
}

TEST(Fuzz, finds_a_call_that_runs_out_of_gas) {
    const auto contract =
        compiled("action burn(list: [int(0..9)](0..100)) gas 3_000 {\n"
                 "    let sum = 0;\n"
                 "    for (n in list) { for (m in list) { sum = sum + n * m; } }\n"
                 "    emit(\"Burnt\", sum);\n"
                 "}\n");
    const auto found = fuzz(contract, 20'000, 7).failure;
    ASSERT_TRUE(found.has_value());
    EXPECT_EQ(found->last.report.result.status, contract::Status::out_of_gas);
}

TEST(Fuzz, skips_arguments_that_are_too_large_for_a_transaction) {
    const auto contract =
        compiled("action large(x: [[string(1_000..2_000)](500..500)](500..500)) { }\n"
                 "action endless(x: string(9_000_000_000_000_000..9_000_000_000_000_000)) { }\n"
                 "action small(x: int) { }\n");
    int calls = 0;
    run_random_calls(contract, 300, 1, [&](const RandomCall& call) {
        EXPECT_EQ(*call.action.find("action"), base::Json{"small"});
        return ++calls > 0;
    });
    EXPECT_GT(calls, 50);
    EXPECT_LT(calls, 150);
}

TEST(Fuzz, finds_nothing_in_the_included_contracts) {
    for (const std::string name : {"campus", "nfts", "proposals"}) {
        const auto contract = compiled(source_tree::read("contracts/" + name + ".jot"));
        const auto found = fuzz(contract, 5'000, 3).failure;
        EXPECT_FALSE(found.has_value()) << name << ": " << found->reason << '\n' << found->test;
    }
}

}  // namespace workbench
