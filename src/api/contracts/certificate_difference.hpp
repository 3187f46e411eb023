// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/contracts/contract_difference.hpp"

namespace api {

/// Takes the member `collections` of two versions of a contract.  `before` can be null.
void describe_certificate_changes(const base::Json& before, const base::Json& after,
                                  ContractDifference& result);

}  // namespace api
