// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "workbench/calls.hpp"

namespace workbench {

/// The result of one test of a contract.
struct TestResult {
    std::string name;
    std::optional<lang::Diagnostic> failure;  // nothing if the test passed
    struct TestCall {
        const lang::Step* step;
        base::Json action;
        Caller caller;
        Records before;
        CallReport report;
    };
    std::vector<TestCall> calls;  // in order, up to the failure
};

/// Runs the tests of a contract.  Each one starts without records.  The result contains pointers
/// into the contract.
std::vector<TestResult> run_tests(const lang::Contract& contract);

}  // namespace workbench
