// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>
#include <vector>

#include "workbench/testing.hpp"

namespace workbench {

/// What a call of a test cost, and which instructions it executed.
struct CallCost {
    std::string name;  // "TEST" N ACTION: the Nth call in the tests with this name
    std::string action;
    bool applied = false;
    std::int64_t gas = 0;
    std::int64_t instructions = 0;
    std::set<std::int64_t> reached;  // addresses of the executed instructions
    std::string refusal = {};
    int refusal_line = 0;
};

/// Measures all calls of tests.  `tests` is the result of `run_tests`.
std::vector<CallCost> measure(const lang::Contract& contract, const std::vector<TestResult>& tests);

/// How much of the program of an action the tests executed.  Generated code does not count, because
/// no test could reach all of it.
struct ActionCoverage {
    std::string action;
    std::size_t instructions = 0;
    std::size_t reached = 0;
    struct Line {
        int number = 0;
        std::size_t instructions = 0;
        std::size_t reached = 0;
    };
    std::vector<Line> missed;  // lines with instructions that were not executed, in order
    bool is_generated = false;
    std::size_t applied_calls = 0;
};
std::vector<ActionCoverage> compute_coverage(const lang::Contract& contract,
                                             const std::vector<CallCost>& calls);

/// A `check`, `unique`, `ref` or `if` in a declared collection.
struct DeclaredRule {
    int line = 0;
    std::string word;
    std::string refusal;       // a part of its message
    bool has_own_line = true;  // otherwise only the message tells that it has refused a call
};
/// Returns the rules that have refused no call, by line.
std::vector<DeclaredRule> find_untested_rules(const lang::Contract& contract,
                                              const std::vector<CallCost>& calls);

}  // namespace workbench
