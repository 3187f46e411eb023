// SPDX-License-Identifier: Apache-2.0
// The life of an office that numbers permits, renews them with a button, and certifies them.  Its
// register is fixed, because its node can be restored from an earlier day.
#pragma once
#include "lives/life.hpp"

namespace lives {

/// Adds to the story and to the counts of `outcome`.  Throws BrokenPromise if a number is given
/// twice, if a button computes a wrong day, or if a certificate is valid without its last day.
void run_permit_life(const Plan& plan, Outcome& outcome);

}  // namespace lives
