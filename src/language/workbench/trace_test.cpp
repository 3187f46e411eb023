// SPDX-License-Identifier: Apache-2.0
// `contract trace` has an interpreter of its own.  These tests compare it with the one that nodes
// use: for every call, both must have the same result.
#include "workbench/trace.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "lang/assembler.hpp"
#include "tests/source_tree.hpp"
#include "workbench/fuzz.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

void expect_equal(const CallReport& traced, const CallReport& plain, const std::string& what) {
    const auto& [a, refusal] = traced;
    const auto& b = plain.result;
    EXPECT_EQ(refusal, plain.refusal) << what;
    EXPECT_EQ(a.status, b.status) << what;
    EXPECT_EQ(a.gas, b.gas) << what;
    EXPECT_EQ(a.pc, b.pc) << what;
    EXPECT_EQ(a.message, b.message) << what;
    EXPECT_EQ(a.trap, b.trap) << what;
    EXPECT_EQ(a.events, b.events) << what;
    EXPECT_EQ(a.diff, b.diff) << what;
}

/// Compares the two interpreters for calls of one contract, and counts the results.
class Comparison {
  public:
    explicit Comparison(const std::string& source) : source_{source} {
        auto contract = lang::compile(source);
        EXPECT_TRUE(contract.has_value());
        if (contract) contract_ = std::move(*contract);
        for (const auto& action : contract_.actions)
            functions_.emplace(action.name, make_function(action));
    }
    [[nodiscard]] const lang::Contract& contract() const { return contract_; }

    void compare(const MadeCall& made, std::optional<std::int64_t> gas = {}) {
        const auto& [json, caller, block, before, plain] = made;
        const auto& name = *json.find("action")->string();
        const auto& action =
            *std::ranges::find(contract_.actions, name, &lang::CompiledAction::name);
        auto function = functions_.at(name);
        function.gas_max = gas.value_or(function.gas_max);
        ++results[plain.result.status];
        for (const auto detail : {Detail::nothing, Detail::statements, Detail::instructions}) {
            const auto traced =
                trace(action, source_, function, json, caller, block, before, detail);
            expect_equal(traced.report, plain, base::write_json(json));
            EXPECT_EQ(detail == Detail::nothing || traced.reached.empty(), traced.lines.empty());
        }
    }
    /// Compares with lower and lower gas limits, so that the call ends at many different
    /// instructions.
    void compare_with_less_gas(MadeCall made, std::int64_t stride) {
        auto function = functions_.at(*made.action.find("action")->string());
        for (auto gas = made.report.result.gas; gas > 0; gas -= stride) {
            function.gas_max = gas;
            made.report = call(function, made.action, made.caller, made.block, made.before);
            compare(made, gas);
        }
    }

    std::map<contract::Status, int> results;

  private:
    std::string source_;
    lang::Contract contract_;
    std::map<std::string, contract::Function> functions_;
};

/// A contract with calls that trap, run out of gas or exceed a limit.
constexpr const char* kFailures = R"(
collection c: value;
type Part { n: int(-3..3); text: string(0..8); list: [int(-9..9)](0..6); more?: bool; }
function sum(list: [int], unit: int): int {
    let all = 0;
    for (n in list) { all = all + n / unit; }
    return all;
}
action divide(part: Part) gas 30_000 {
    c[part.text] = { all: sum(part.list, part.n), more: exists(part.more) };
    emit("divided", c[part.text]);
}
action loop(n: int(0..60)) gas 30_000 {
    let text = "";
    while (len(text) < n * n) { text = text + "ab"; }
    emit(text, n);
}
action item(list: [string(0..3)](0..3), at: int(-1..3)) {
    require(at != 2, "not 2");
    if (exists(c[list[0]])) { delete c[list[0]]; }
    emit(slice(list[at], 0, at), int(c["k"]));
}
action wide(n: int) { emit("wide", n * n - 1); }
)";

}  // namespace

TEST(Trace, has_the_same_results_in_the_tests_of_the_included_contracts) {
    for (const char* name : {"campus", "nfts", "proposals"}) {
        Comparison comparison{source_tree::read(std::string{"contracts/"} + name + ".jot")};
        int calls = 0;
        for (const auto& test : run_tests(comparison.contract())) {
            for (const auto& call : test.calls) {
                comparison.compare(call);
                if (++calls % 4 == 1) comparison.compare_with_less_gas(call, 37);
            }
        }
        using enum contract::Status;
        EXPECT_GT(calls, 5) << name;
        EXPECT_GT(comparison.results[applied], 2) << name;
        EXPECT_GT(comparison.results[refused], 0) << name;
        EXPECT_GT(comparison.results[out_of_gas], 100) << name;
    }
}

TEST(Trace, has_the_same_results_for_random_calls_of_the_included_contracts) {
    for (const char* name : {"campus", "nfts", "proposals"}) {
        Comparison comparison{source_tree::read(std::string{"contracts/"} + name + ".jot")};
        run_random_calls(comparison.contract(), 400, 11, [&](const RandomCall& call) {
            comparison.compare(call);
            return true;
        });
        EXPECT_GT(comparison.results[contract::Status::applied], 20) << name;
        EXPECT_GT(comparison.results[contract::Status::refused], 20) << name;
    }
}

TEST(Trace, has_the_same_results_for_calls_that_fail) {
    Comparison comparison{kFailures};
    run_random_calls(comparison.contract(), 1'500, 5, [&](const RandomCall& call) {
        comparison.compare(call);
        return true;
    });
    using enum contract::Status;
    for (const auto status : {applied, refused, out_of_gas, trapped})
        EXPECT_GT(comparison.results[status], 20) << static_cast<int>(status);
}

TEST(Trace, shows_the_header_of_an_action_only_at_its_start) {
    const std::string source =
        "action add(a: int) {\n    let b = twice(a);\n    emit(\"sum\", b);\n}\n"
        "function twice(n: int): int {\n    return n + n;\n}\n";
    const auto contract = lang::compile(source);
    ASSERT_TRUE(contract.has_value()) << contract.error()[0].message;
    const auto& action = contract->actions[0];
    const auto json = base::Json::object({{"action", "add"}, {"a", 3}});
    const auto traced =
        trace(action, source, make_function(action), json, {}, {}, Records{}, Detail::statements);
    EXPECT_EQ(traced.report.refusal, "");
    std::vector<std::string> numbers;
    for (const auto& line : traced.lines) numbers.push_back(line.substr(0, 5));
    // Line 2 continues when the function has returned.
    EXPECT_EQ(numbers, (std::vector<std::string>{"    1", "    2", "    6", "    2", "    3"}));
    EXPECT_EQ(traced.lines[0], "    1  action add(a: int) {\n         a = 3");
}

/// The compiler never generates such programs: they use invalid addresses and modify their own
/// code.
TEST(Trace, has_the_same_results_for_handwritten_programs) {
    struct Program {
        const char* text;
        contract::Status status;
    };
    using enum contract::Status;
    for (const auto& [text, status] : std::vector<Program>{
             {"start: Z Z -2\n.data\nZ: .word 0", trapped},
             {"start: Z Z 999999\n.data\nZ: .word 0", trapped},
             {"start: Z Z l\nl: 999999 Z\n.data\nZ: .word 0", trapped},
             {"start: Z start\n.data\nZ: .word 0", trapped},
             {"start: far JMP\nfar: .word 98", trapped},
             {"start: R -99\n", trapped},
             {"start: -99 Z\n.data\nZ: .word 0", trapped},
             {"start: X STK\n Z Z start\n.data\nZ: .word 0", trapped},
             {"start: Z Z start\n.data\nZ: .word 0", out_of_gas},
             {".selfmodifying\nstart: one start+2\n Z Z -1\none: .word 1\nZ: .word 0", applied},
             {"start: one n start\n Z Z -1\none: .word 1\n.data\nn: .word 40\nZ: .word 0", applied},
         }) {
        const auto assembly = lang::assemble(text);
        ASSERT_TRUE(assembly.has_value()) << text << ": " << assembly.error().message;
        auto contract = lang::compile("action a() gas 5_000 { }");
        ASSERT_TRUE(contract.has_value());
        auto& action = contract->actions[0];
        action.image = assembly->image;
        action.cells = 200;
        action.variables.clear();
        auto function = make_function(action);
        const auto json = base::Json::object({{"action", "a"}});
        const auto plain = call(function, json, {}, {}, Records{});
        EXPECT_EQ(plain.result.status, status) << text << ": " << plain.refusal;
        for (const auto detail : {Detail::nothing, Detail::instructions})
            expect_equal(trace(action, text, function, json, {}, {}, Records{}, detail).report,
                         plain, text);
    }
}

}  // namespace workbench
