// SPDX-License-Identifier: Apache-2.0
// Says in words how the descriptions of two versions differ.  Each function adds to the `sentences`
// and the `new_readers` of the result.  No description need be valid.
#pragma once
#include <string>

#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Compares two entries of `collections`.  `before` is null for a new collection.
void describe_collection_change(const std::string& name, const base::Json* before,
                                const base::Json& after, ContractDifference& result);

/// Compares two functions.
void describe_argument_changes(const std::string& action, const base::Json& before,
                               const base::Json& after, ContractDifference& result);

/// Compares the readers that clients add to the calls of two functions.  `before` can be null.
void describe_action_readers(const std::string& action, const base::Json& before,
                             const base::Json& after, ContractDifference& result);

/// Compares two entries of `description.actions`: which records the action may change.
void describe_conditions(const std::string& action, const base::Json& before,
                         const base::Json& after, ContractDifference& result);

/// Compares the members `description` of two contracts.
void describe_views_and_labels(const base::Json& before, const base::Json& after,
                               ContractDifference& result);

}  // namespace registers
