// SPDX-License-Identifier: Apache-2.0
// Tells from the arguments of a call which record it is about, without executing it.
#pragma once
#include <optional>

#include "base/json.hpp"
#include "ledger/state.hpp"

namespace api {

/// Returns the record of a generated action, or the first reference among the arguments of a
/// written one.  The key is empty if the contract would choose it.  `call` can be any object.
std::optional<ledger::RecordKey> find_called_record(const ledger::State& state,
                                                    const base::Json& call);

}  // namespace api
