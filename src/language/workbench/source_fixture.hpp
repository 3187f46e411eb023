// SPDX-License-Identifier: Apache-2.0
// Compiles and runs the declarations of a contract in a unit test.
#pragma once
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "workbench/fuzz.hpp"
#include "workbench/testing.hpp"

namespace workbench {

inline lang::Contract compile_contract_source(const std::string& declarations) {
    const auto source = "contract c version 1;\n" + declarations;
    auto contract = lang::compile(source);
    if (!contract) ADD_FAILURE() << lang::format_diagnostic(contract.error()[0], source, "c");
    return std::move(contract).value();
}

/// The tests of the source and random calls must pass.
inline lang::Contract run_contract_source(const std::string& declarations) {
    auto contract = compile_contract_source(declarations);
    for (const auto& [name, failure, calls] : run_tests(contract))
        EXPECT_FALSE(failure) << name << ", line " << failure->position.line << ": "
                              << failure->message << "; " << failure->hint;
    const auto failure = fuzz(contract, 300, 1).failure;
    EXPECT_FALSE(failure) << failure->reason << '\n' << failure->test;
    return contract;
}

}  // namespace workbench
