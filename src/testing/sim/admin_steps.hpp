// SPDX-License-Identifier: Apache-2.0
// Tests the guard against changes that stop a network (api/admission/stop_guard.hpp).  While some
// nodes are off, an admin takes and gives roles, revokes wallets and replaces keys.  After each
// step that the guard allows, the same nodes must go on making blocks final.
#pragma once
#include "sim/scenario.hpp"

namespace sim {

Scenario admin_steps_scenario();

/// The script of that scenario with `--force` for each step, which some seeds must not survive.
void force_admin_steps(ScenarioRun& run);

}  // namespace sim
