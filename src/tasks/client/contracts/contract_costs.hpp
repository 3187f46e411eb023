// SPDX-License-Identifier: Apache-2.0
// Keeps the costs of the calls in the tests of a contract, so that its author notices a change.
#pragma once
#include <string>
#include <vector>

#include "client/contract_source.hpp"
#include "workbench/coverage.hpp"

namespace client {

/// The file NAME.gas beside the source.  It contains a line `GAS INSTRUCTIONS CALL` for each call
/// of the tests.
std::string costs_file(const std::string& source);

/// Throws RefusedError if a test fails, because its calls may end early and cost less.
std::vector<workbench::CallCost> measure_calls(const Source& source);

void write_costs(const Source& source, const std::vector<workbench::CallCost>& calls);

/// Throws RefusedError if the costs of any call differ from those in the file.
void check_costs(const Source& source, const std::vector<workbench::CallCost>& calls);

}  // namespace client
