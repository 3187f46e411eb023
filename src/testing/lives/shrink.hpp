// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>

#include "lives/life.hpp"

namespace lives {

/// Omits steps and features of the register as long as the life fails in the same way.  Returns the
/// outcome of the shortest one.
Outcome shrink(Plan plan, const std::function<Outcome(const Plan&)>& run = run_life);

}  // namespace lives
