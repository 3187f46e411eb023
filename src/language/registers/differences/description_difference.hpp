// SPDX-License-Identifier: Apache-2.0
// Says in words how the descriptions of two versions differ.  Each function adds to the `sentences`
// and the `new_readers` of the result.
#pragma once
#include <string>

#include "registers/differences/contract_difference.hpp"

namespace registers {

/// `before` is null for a new table.
void describe_table_change(const Table* before, const Table& after, ContractDifference& result);

/// Compares two functions.
void describe_argument_changes(const std::string& action, const base::Json& before,
                               const base::Json& after, ContractDifference& result);

/// Compares the readers that clients add to the calls of two functions.  `before` can be null.
void describe_action_readers(const std::string& action, const base::Json& before,
                             const base::Json& after, ContractDifference& result);

/// Says which records the action may change, and what it needs for that.
void describe_conditions(const std::string& action, const Action& before, const Action& after,
                         ContractDifference& result);

void describe_views_and_labels(const Register& before, const Register& after,
                               ContractDifference& result);

}  // namespace registers
