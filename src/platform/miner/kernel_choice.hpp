// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <span>
#include <string_view>
#include <vector>

#include "miner/kernels.hpp"

namespace miner {

struct KernelChoice {
    Kernel kernel;
    std::vector<std::string_view> failed;  // names of the kernels that computed a wrong result
};

/// Tests each kernel against the portable one, and chooses the fastest of those that pass.  It
/// measures them, because their order differs between processors with the same instructions.
KernelChoice choose_kernel(std::span<const Kernel> kernels);

/// Returns the choice among the kernels that this processor supports.  The first call takes a few
/// milliseconds.  Any thread may call it.
const KernelChoice& kernel_choice();

/// Calls only the kernel in a loop, for at least `seconds` of CPU time.  Returns the attempts per
/// second of CPU time.
double measure_kernel(const Kernel& kernel, double seconds);

}  // namespace miner
