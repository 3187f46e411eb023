// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Says which forms for strangers are new, changed or removed in the contract `after`.
void describe_form_changes(const base::Json& before, const base::Json& after,
                           ContractDifference& result);

}  // namespace registers
