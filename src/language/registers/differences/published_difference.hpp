// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Says what anybody could read under the contract `after`.  Requires: the result has all other
/// sentences.
void describe_published_views(const Register& before, const Register& after,
                              ContractDifference& result);

}  // namespace registers
