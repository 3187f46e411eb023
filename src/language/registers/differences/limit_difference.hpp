// SPDX-License-Identifier: Apache-2.0
// Says how the values that a member or an argument takes differ between two versions.
#pragma once
#include <string>

#include "registers/differences/contract_difference.hpp"

namespace registers {

/// Compares two values of `SchemaMember::type`.  Each difference gets a sentence.
void describe_limit_changes(const Sentence& subject, const std::string& path, base::Json before,
                            base::Json after, ContractDifference& result);

void describe_retired_choices(const Sentence& subject, const Column& earlier, const Column& later,
                              ContractDifference& result);

}  // namespace registers
