// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "workbench/series.hpp"

namespace workbench {

/// A series whose last call shows a defect, and whose other calls are applied.
struct Counterexample {
    Series series;
    MadeCall last;
    Defect defect;
};

/// Removes calls, and simplifies their arguments, callers and times, as long as the series shows
/// the same defect.  `start` has no records.
Counterexample shrink(const Session& start, Counterexample example);

}  // namespace workbench
