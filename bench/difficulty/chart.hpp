// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace bench {

/// Draws bench/difficulty.svg: how the interval recovers after disturbances, and how the difficulty
/// falls during a day with few transactions.
std::string draw_charts();

}  // namespace bench
