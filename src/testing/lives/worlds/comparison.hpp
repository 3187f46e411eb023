// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "lives/world.hpp"
#include "lives/worlds/twin_values.hpp"

namespace lives {

/// Asks both worlds all questions for all endpoints, and returns their number.  Throws
/// BrokenPromise if kPartialUser, a service account or a stranger can tell the worlds apart, or if
/// the questions for an endpoint prove nothing.
int compare_worlds(const World& first, const World& second, const HiddenValues& hidden);

}  // namespace lives
