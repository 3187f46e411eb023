// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <set>

#include "workbench/series.hpp"

namespace workbench {

/// A call with random arguments, which match the schema of the action.
struct RandomCall : MadeCall {
    const Session& session;  // after the call
    const Series& series;    // the applied calls of this session, and this one
    std::int64_t number;     // of the call, from 1
};

/// Calls random actions of the contract with random arguments, from wallets with and without roles.
/// Each call sees the records of the previous ones, and the time advances.  Stops after `calls`
/// calls or when `visit` returns false.  The same seed gives the same calls.  Skips arguments that
/// are too large for a transaction.
void run_random_calls(const lang::Contract& contract, std::int64_t calls, std::uint64_t seed,
                      const std::function<bool(const RandomCall&)>& visit);

/// A call that trapped, ran out of gas or broke an invariant.  A contract should refuse such a call
/// with a message instead.
struct FuzzFailure {
    std::int64_t number = 0;  // of the random call, from 1
    std::string reason;       // such as "stopped the program: division by zero (line 4)"
    std::string test;         // source of a test that fails in the same way, with few calls
    MadeCall last;            // call of this test
};

struct FuzzReport {
    std::optional<FuzzFailure> failure;  // the first one
    std::int64_t applied = 0;
    std::set<std::string> never_applied;  // names of actions
};

FuzzReport fuzz(const lang::Contract& contract, std::int64_t calls, std::uint64_t seed);

}  // namespace workbench
