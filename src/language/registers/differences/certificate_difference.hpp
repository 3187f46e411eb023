// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Takes the member `collections` of two versions of a contract.  `before` can be null.
void describe_certificate_changes(const base::Json& before, const base::Json& after,
                                  ContractDifference& result);

}  // namespace registers
