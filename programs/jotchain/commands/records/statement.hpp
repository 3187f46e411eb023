// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "statements/findings.hpp"

namespace programs {

/// Prints what a statement shows, for its maker and for its verifier.
void print_findings(const statements::Findings& findings);

}  // namespace programs
