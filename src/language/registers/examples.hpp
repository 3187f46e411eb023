// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"

namespace registers {

/// Returns up to three different `candidates` that fit the schema of a function's arguments.  If
/// none does, makes one example from the schema, unless it would be very large.  Private values are
/// in plain.
base::Json::Array choose_examples(const base::Json& schema, const base::Json::Array& candidates);

}  // namespace registers
