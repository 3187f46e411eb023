// SPDX-License-Identifier: Apache-2.0
// What finality survives with a number of witnesses.
#pragma once
#include <cstddef>

namespace setup {

/// How many witnesses may fail while finality still works.
///
/// Two thirds must vote, so the others may be offline.  A malicious witness can vote for two
/// chains. No two chains become final if any two groups of two thirds have an honest witness in
/// common.  It can also stay offline.
struct FaultTolerance {
    std::size_t offline = 0;
    std::size_t malicious = 0;
};

FaultTolerance fault_tolerance(std::size_t witnesses);

}  // namespace setup
