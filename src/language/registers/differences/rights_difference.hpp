// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Says which roles gain or lose columns and steps.  `before` has the records of the earlier
/// contract and its functions, and can be empty.
void describe_rights_changes(const ContractDraft& before, const ContractDraft& draft,
                             ContractDifference& result);

/// Names the wallets that have one of the roles.  Without roles, these are all.
Sentence name_role_holders(const std::vector<std::string>& roles);

}  // namespace registers
