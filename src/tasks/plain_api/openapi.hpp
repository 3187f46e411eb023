// SPDX-License-Identifier: Apache-2.0
// The OpenAPI document of one register.  It is written for the generators of clients:
//
// - It has version 3.0, and no `oneOf`.
// - All that is optional is nullable, or a client in C# would send 0 for a number that is not set.
// - Choices are in the description and not in `enum`.  They are texts of users, which need not give
//   different identifiers, and a new choice must not break a client.
#pragma once
#include "base/json.hpp"
#include "ledger/state.hpp"

namespace plain_api {

base::Json describe_register(const ledger::State& state);

}  // namespace plain_api
