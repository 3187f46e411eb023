// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Says what anybody could read under the contract `after`.  Requires: the result has all other
/// sentences.
void describe_published_views(const base::Json& before, const base::Json& after,
                              ContractDifference& result);

}  // namespace registers
