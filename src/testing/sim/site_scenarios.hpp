// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "sim/scenario.hpp"

namespace sim {

/// Networks in which not all nodes can connect, and witnesses that do not know their last vote.
std::vector<Scenario> site_scenarios();

}  // namespace sim
