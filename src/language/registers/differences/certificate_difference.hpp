// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "registers/differences/contract_difference.hpp"

namespace registers {

void describe_certificate_changes(const Register& before, const Register& after,
                                  ContractDifference& result);

}  // namespace registers
