// SPDX-License-Identifier: Apache-2.0
#include "workbench/fuzz.hpp"
#include "tests/source_tree.hpp"

#include <gtest/gtest.h>

namespace workbench {

namespace {

lang::Contract compiled(const std::string& source) {
    auto contract = lang::compile(source);
    EXPECT_TRUE(contract.has_value());
    return std::move(*contract);
}

}  // namespace

TEST(Fuzz, finds_and_reduces_a_call_that_traps) {
    const auto contract =
        compiled("collection shares: int;\n"
                 "type Part { name: string(1..40); among: int(0..50); more?: [int]; }\n"
                 "action keep(key: string(1..20), n: int(0..1_000)) { shares[key] = n; }\n"
                 "action divide(key: string(1..20), part: Part) {\n"
                 "    require(exists(shares[key]), \"no such share\");\n"
                 "    shares[key] = shares[key] / part.among;\n"
                 "}\n");
    const auto found = fuzz(contract, 20'000, 1);
    ASSERT_TRUE(found.has_value());
    EXPECT_EQ(found->report.result.status, contract::Status::trapped);
    EXPECT_EQ(base::write_json(found->action),
              R"({"action":"divide","key":"a","part":{"among":0,"name":"a"}})");
    EXPECT_EQ(found->before.size(), 1U);
    const auto again = fuzz(contract, 20'000, 1);
    EXPECT_EQ(again->number, found->number);
    EXPECT_EQ(again->action, found->action);
}

TEST(Fuzz, finds_a_call_that_runs_out_of_gas) {
    const auto contract =
        compiled("action burn(list: [int(0..9)](0..100)) gas 3_000 {\n"
                 "    let sum = 0;\n"
                 "    for (n in list) { for (m in list) { sum = sum + n * m; } }\n"
                 "    emit(\"Burnt\", sum);\n"
                 "}\n");
    const auto found = fuzz(contract, 20'000, 7);
    ASSERT_TRUE(found.has_value());
    EXPECT_EQ(found->report.result.status, contract::Status::out_of_gas);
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
        const auto found = fuzz(contract, 5'000, 3);
        EXPECT_FALSE(found.has_value())
            << name << ": " << base::write_json(found->action) << " " << found->report.refusal
            << " on " << base::write_json(found->before.to_json());
    }
}

}  // namespace workbench
