// SPDX-License-Identifier: Apache-2.0
// Tests the contracts in contracts/, which every new network registers.
#include <gtest/gtest.h>

#include <algorithm>

#include "lang/assembler.hpp"
#include "tests/source_tree.hpp"
#include "workbench/coverage.hpp"
#include "workbench/trace.hpp"

namespace workbench {

namespace {

const std::vector<std::string> kFiles{"campus", "certificates", "nfts", "proposals"};

lang::Contract compile_built_in(const std::string& name) {
    const auto source = source_tree::read("contracts/" + name + ".jot");
    auto contract = lang::compile(source);
    if (!contract) {
        for (const auto& fault : contract.error())
            ADD_FAILURE() << format_diagnostic(fault, source, name);
        return {};
    }
    return std::move(*contract);
}

/// The hand-written program for an action, from tests/contracts/.
contract::Function handwritten(const lang::CompiledAction& action) {
    const auto assembly =
        lang::assemble(source_tree::read("tests/contracts/prelude.inc") +
                       source_tree::read("tests/contracts/" + action.name + ".oasm"));
    EXPECT_TRUE(assembly.has_value()) << action.name;
    auto function = make_function(action);
    function.image = assembly->image;
    function.cells = 200;
    function.collections = {"course_writers",  "courses",  "nfts", "proposals",
                            "student_writers", "students", "votes"};
    return function;
}

}  // namespace

TEST(BuiltInContracts, pass_their_own_tests) {
    for (const auto& name : kFiles) {
        const auto source = source_tree::read("contracts/" + name + ".jot");
        const auto contract = compile_built_in(name);
        const auto results = run_tests(contract);
        EXPECT_GE(results.size(), 2U) << name;
        for (const auto& result : results)
            EXPECT_FALSE(result.failure.has_value())
                << result.name << "\n"
                << (result.failure ? format_diagnostic(*result.failure, source, name) : "");
    }
}

TEST(BuiltInContracts, have_tests_for_every_instruction) {
    for (const auto& name : kFiles) {
        const auto contract = compile_built_in(name);
        const auto coverage = compute_coverage(contract, measure(contract, run_tests(contract)));
        EXPECT_EQ(coverage.size(), contract.actions.size());
        for (const auto& action : coverage) {
            EXPECT_GT(action.instructions, 0U) << action.action;
            EXPECT_EQ(action.reached, action.instructions) << action.action;
            for (const auto& line : action.missed)
                ADD_FAILURE() << name << ".jot:" << line.number << " is not reached by "
                              << action.action;
        }
    }
}

TEST(Coverage, lists_the_lines_that_no_test_executes) {
    const auto contract = lang::compile("function big(n: int): bool {\n"
                                        "    return n > 10;\n"
                                        "}\n"
                                        "action a(n: int) {\n"
                                        "    if (big(n)) {\n"
                                        "        emit(\"big\", n);\n"
                                        "    }\n"
                                        "    require(n > 0, \"small\");\n"
                                        "    emit(\"a\", n);\n"
                                        "}\n"
                                        "action b() {\n"
                                        "    emit(\"b\", 1);\n"
                                        "}\n"
                                        "test \"t\" { a(3) by \"x\"; }\n"
                                        "test \"t\" { a(4) by \"x\"; }\n");
    ASSERT_TRUE(contract.has_value());
    const auto calls = measure(*contract, run_tests(*contract));
    ASSERT_EQ(calls.size(), 2U);
    EXPECT_EQ(calls[0].name, R"("t" 1 a)");
    EXPECT_EQ(calls[1].name, R"("t" 2 a)");
    EXPECT_EQ(calls[0].instructions, calls[1].instructions);
    const auto coverage = compute_coverage(*contract, calls);
    std::vector<int> missed;
    std::vector<int> partly_missed;
    for (const auto& line : coverage.at(0).missed)
        (line.reached == 0 ? missed : partly_missed).push_back(line.number);
    EXPECT_EQ(missed, (std::vector<int>{6}));
    EXPECT_EQ(partly_missed, (std::vector<int>{8}));  // the message of `require`
    EXPECT_EQ(coverage.at(0).reached, calls[0].reached.size());
    EXPECT_EQ(coverage.at(1).reached, 0U);
    EXPECT_EQ(coverage.at(1).missed.front().number, 11);
}

TEST(BuiltInContracts, need_exactly_the_gas_that_they_report) {
    int calls = 0;
    for (const auto& name : kFiles) {
        const auto contract = compile_built_in(name);
        for (const auto& result : run_tests(contract)) {
            for (const auto& test_call : result.calls) {
                if (!test_call.report.refusal.empty()) continue;
                const auto& action =
                    *std::ranges::find(contract.actions, *test_call.action.find("action")->string(),
                                       &lang::CompiledAction::name);
                auto function = make_function(action);
                const auto gas = test_call.report.result.gas;
                const auto call_with_limit = [&](std::int64_t limit) {
                    function.gas_max = limit;
                    return call(function, test_call.action, test_call.caller, test_call.block,
                                test_call.before)
                        .result;
                };
                EXPECT_EQ(call_with_limit(gas).status, contract::Status::applied) << action.name;
                EXPECT_EQ(call_with_limit(gas).gas, gas) << action.name;
                EXPECT_EQ(call_with_limit(gas).diff, test_call.report.result.diff) << action.name;
                const auto less = call_with_limit(gas - 1);
                EXPECT_EQ(less.status, contract::Status::out_of_gas) << action.name;
                EXPECT_TRUE(less.diff.empty() && less.events.empty()) << action.name;
                ++calls;
            }
        }
    }
    EXPECT_GT(calls, 10);
}

TEST(BuiltInContracts, need_at_most_three_times_the_instructions_of_handwritten_programs) {
    const std::map<std::string, std::vector<std::string>> cases{
        {"campus",
         {R"({"action":"register_student","student":{"department":"CS","id":"S1","name":[]}})",
          R"({"action":"add_course","course":{"department":"CS","id":"C1","name":"Ledgers"}})"}},
        {"proposals",
         {R"({"action":"vote_proposal","proposal":{"description":"Funding","id":"P1"}})"}},
        {"nfts",
         {R"({"action":"generate_nft","nft":{"id":"N1","metadata":{"artist":"A",)"
          R"("creation_date":"2024","description":"D"},"name":"Rare"}})"}}};
    for (const auto& [file, calls] : cases) {
        const auto contract = compile_built_in(file);
        for (const auto& text : calls) {
            const auto json = *base::parse_json(text);
            const auto& action = *std::ranges::find(
                contract.actions, *json.find("action")->string(), &lang::CompiledAction::name);
            const Caller caller{test_wallet_id("alice"), {"registrar"}};
            const auto count = [&](const contract::Function& function) {
                auto traced = action;
                traced.variables.clear();  // their addresses are not in the handwritten program
                const auto trace_of_call =
                    trace(traced, {}, function, json, caller, {}, Records{}, Detail::nothing);
                EXPECT_EQ(trace_of_call.report.refusal, "") << action.name;
                return trace_of_call.instructions;
            };
            const auto compiled = count(make_function(action));
            const auto by_hand = count(handwritten(action));
            EXPECT_LE(compiled, by_hand * 3)
                << action.name << ": " << compiled << " and " << by_hand;
            RecordProperty(action.name,
                           std::to_string(compiled) + " of " + std::to_string(by_hand));
        }
    }
}

}  // namespace workbench
