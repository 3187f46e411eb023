// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "workbench/session.hpp"

namespace workbench {

/// The result of one test of a contract.
struct TestResult {
    std::string name;
    std::optional<lang::Diagnostic> failure;  // nothing if the test passed
    std::vector<MadeCall> calls;              // in order, up to the failure
};

/// Runs the tests of a contract.  Each one starts without records.
std::vector<TestResult> run_tests(const lang::Contract& contract);

struct BrokenInvariant {
    std::string name;
    std::string reason;  // with the record and the line
};
/// Returns the first invariant of the contract that does not hold for the records of the session.
std::optional<BrokenInvariant> find_broken_invariant(const Session& session);

}  // namespace workbench
