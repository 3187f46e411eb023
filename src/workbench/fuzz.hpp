// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>

#include "workbench/calls.hpp"

namespace workbench {

/// A call that trapped or ran out of gas.  A contract should refuse such arguments with a message
/// instead.
struct FuzzFailure {
    base::Json action;
    Caller caller;
    Records before;
    CallReport report;
    std::int64_t number = 0;  // of the call, from 1
};

/// A call with random arguments, which match the schema of the action.
struct RandomCall {
    const base::Json& action;
    const Caller& caller;
    const Records& before;
    const CallReport& report;
    std::int64_t number;  // of the call, from 1
};

/// Calls random actions of the contract with random arguments, from wallets with and without roles.
/// Each call sees the records of the previous ones.  Stops after `calls` calls or when `visit`
/// returns false.  The same seed gives the same calls.  Skips arguments that are too large for a
/// transaction.
void run_random_calls(const lang::Contract& contract, std::int64_t calls, std::uint64_t seed,
                      const std::function<bool(const RandomCall&)>& visit);

/// Returns the first random call that trapped or ran out of gas, or nothing.  The arguments and
/// records are reduced as far as the call still fails at the same instruction.
std::optional<FuzzFailure> fuzz(const lang::Contract& contract, std::int64_t calls,
                                std::uint64_t seed);

}  // namespace workbench
