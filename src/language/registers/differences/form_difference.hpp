// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Says which forms for strangers are new, changed or removed in the contract `after`.
void describe_form_changes(const Register& before, const Register& after,
                           ContractDifference& result);

}  // namespace registers
