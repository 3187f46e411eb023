// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "sim/scenario.hpp"

namespace sim {

/// Managers and admins who exceed their rights, and a revocation in a closed network.  All of them
/// have protocol version 3.
std::vector<Scenario> organisation_scenarios();

}  // namespace sim
