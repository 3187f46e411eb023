// SPDX-License-Identifier: Apache-2.0
// The steps of `parse_register`, for the files of this folder.
#pragma once
#include "base/json.hpp"
#include "registers/register.hpp"

namespace registers {

/// `entry` describes a collection.
Rights parse_rights(const base::Json& entry);
/// Requires: the register has its tables, its formulas and its views.
void add_offers(const base::Json& contract, Register& parsed);
/// Requires: the register has all else.
void add_labels(const base::Json& contract, Register& parsed);

}  // namespace registers
