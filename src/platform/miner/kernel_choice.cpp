// SPDX-License-Identifier: Apache-2.0
#include "miner/kernel_choice.hpp"

#include <algorithm>
#include <ctime>

namespace miner {

namespace {

/// Returns the CPU time that the calling thread has used.
double cpu_seconds() {
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) * 1e-9;
}

/// Arbitrary input for a kernel.  All lanes and all schedules differ.
struct SampleInput {
    explicit SampleInput(std::size_t shared_rounds) : lanes{shared_rounds} {
        std::array<std::uint8_t, kChunk> chunk{};
        for (auto& schedule : schedules) {
            ++chunk[0];
            schedule = expand_chunk(chunk.data());
        }
        for (std::size_t lane = 0; lane < kLanes; ++lane)
            lanes.set(lane, run_rounds(initial_state(), schedules[lane], kRounds), schedules[0]);
    }

    Lanes lanes;
    std::array<Schedule, kSchedulesPerCall> schedules{};
};

bool passes_self_test(const Kernel& kernel) {
    for (const auto shared_rounds : {std::size_t{2}, kSharedRoundsMax}) {
        const SampleInput input{shared_rounds};
        for (std::size_t i = 0; i < input.schedules.size(); i += 2) {
            const auto pair = std::span{input.schedules}.subspan(i, 2);
            if (kernel.find_lowest(input.lanes, pair) !=
                portable_kernel().find_lowest(input.lanes, pair))
                return false;
        }
    }
    return true;
}

}  // namespace

double measure_kernel(const Kernel& kernel, double seconds) {
    const SampleInput input{kSharedRoundsMax};
    const double start = cpu_seconds();
    std::size_t calls = 0;
    double took = 0;
    while (took < seconds) {
        // Reading the clock is a system call, so the loop does it less and less often.
        for (const auto until = calls + 1 + calls / 4; calls < until; ++calls)
            kernel.find_lowest(input.lanes, input.schedules);
        took = cpu_seconds() - start;
    }
    return static_cast<double>(calls * kLanes * kSchedulesPerCall) / took;
}

KernelChoice choose_kernel(std::span<const Kernel> kernels) {
    KernelChoice choice{portable_kernel(), {}};
    std::vector<Kernel> correct;
    for (const auto& kernel : kernels) {
        if (passes_self_test(kernel))
            correct.push_back(kernel);
        else
            choice.failed.push_back(kernel.name);
    }
    // The best of several short runs counts, so a single interruption does not decide.
    constexpr int kRuns = 4;
    constexpr double kRunSeconds = 0.000'3;
    double best_rate = 0;
    for (int run = 0; run < kRuns; ++run) {
        for (const auto& kernel : correct) {
            const double rate = measure_kernel(kernel, kRunSeconds);
            if (rate > best_rate) choice.kernel = kernel;
            best_rate = std::max(best_rate, rate);
        }
    }
    return choice;
}

const KernelChoice& kernel_choice() {
    static const auto choice = choose_kernel(supported_kernels());
    return choice;
}

}  // namespace miner
