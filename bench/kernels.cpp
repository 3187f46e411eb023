// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-kernels runs each mining kernel of this processor alone in a loop, for
// bench/mining.py.  Each line has a name, the rounds per attempt, and the attempts per CPU second.
#include <fmt/core.h>

#include "miner/kernel_choice.hpp"

int main() {
    constexpr double kSeconds = 0.2;
    for (const auto& kernel : miner::supported_kernels())
        for (const auto shared : {miner::kSharedRoundsMax, miner::kSharedRoundsMax - 2})
            fmt::print("{} {} {:.0f}\n", kernel.name, miner::kRounds - shared,
                       miner::measure_kernel(kernel, kSeconds, shared));
}
