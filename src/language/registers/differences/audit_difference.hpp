// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Says how history, erasure and sign-offs differ between two contracts.  `before` is null for a
/// new one.  It is a hazard if nobody could erase the values that the earlier one keeps.
void describe_audit_changes(const Register& before, const Register& after,
                            ContractDifference& result);

}  // namespace registers
