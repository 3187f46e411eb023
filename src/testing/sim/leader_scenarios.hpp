// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <vector>

#include "sim/scenario.hpp"

namespace sim {

/// The scenarios about load, failing leaders and switches of the protocol version.  They are part
/// of `scenarios()`.
std::vector<Scenario> leader_scenarios();

/// A network without failures, in which this many nodes mine and vote.
Scenario scenario_of_witnesses(std::size_t witnesses);

}  // namespace sim
