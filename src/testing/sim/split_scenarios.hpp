// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "sim/scenario.hpp"

namespace sim {

/// Draws splits in which clerks go on writing, with conflicts, restarts and retries.
Scenario writing_in_splits_scenario();

}  // namespace sim
