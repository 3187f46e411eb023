// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstring>

#include "miner/kernels.hpp"

namespace miner {

// These are vector types of g++ and clang.  If the processor has no registers of that size, the
// compiler uses smaller ones.
using Vector4 = std::uint32_t __attribute__((vector_size(16)));
using Vector8 = std::uint32_t __attribute__((vector_size(32)));
using Vector16 = std::uint32_t __attribute__((vector_size(64)));

/// Implements `Kernel::find_lowest` with vectors.  It interleaves the rounds of `kStreams` vectors,
/// so that the processor has work while it waits for a result.  All functions are inlined, so they
/// use the instruction set of their caller.
template <typename Vector, std::size_t kStreams>
class VectorKernel {
  public:
    [[gnu::always_inline]] static std::uint32_t find_lowest(const Lanes& lanes,
                                                            std::span<const Schedule> schedules) {
        Vector lowest = ~Vector{};
        for (std::size_t lane = 0; lane < kLanes; lane += kWidth * kStreams)
            for (const auto& schedule : schedules) hash_lanes(lanes, lane, schedule, lowest);
        std::array<std::uint32_t, kWidth> words{};
        std::memcpy(words.data(), &lowest, sizeof lowest);
        return std::ranges::min(words);
    }

  private:
    static constexpr std::size_t kWidth = sizeof(Vector) / sizeof(std::uint32_t);
    static_assert(kLanes % (kWidth * kStreams) == 0);

    /// Completes the hashes of `kStreams` vectors that begin at `lane`, and updates `lowest`.
    [[gnu::always_inline]] static void hash_lanes(const Lanes& lanes, std::size_t lane,
                                                  const Schedule& schedule, Vector& lowest) {
        std::array<std::array<Vector, 8>, kStreams> states;
        for (std::size_t stream = 0; stream < kStreams; ++stream)
            for (std::size_t i = 0; i < 8; ++i)
                load(states[stream][i], lanes.variables[i], lane + stream * kWidth);
        for (std::size_t round = lanes.shared_rounds; round < kSharedRoundsMax; ++round)
#pragma GCC unroll 2
            for (auto& state : states) run_round(state, schedule[round]);
#pragma GCC unroll 52
        for (std::size_t round = kSharedRoundsMax; round < kRounds; ++round)
#pragma GCC unroll 2
            for (auto& state : states) run_round(state, schedule[round]);
        for (std::size_t stream = 0; stream < kStreams; ++stream) {
            Vector first;
            load(first, lanes.first_words, lane + stream * kWidth);
            first += states[stream][0];
            lowest = first < lowest ? first : lowest;
        }
    }

    [[gnu::always_inline]] static void load(Vector& to, const Lanes::Words& from,
                                            std::size_t lane) {
        Vector loaded;  // a direct copy would keep `to` out of the registers
        std::memcpy(&loaded, &from[lane], sizeof loaded);
        to = loaded;
    }
};

/// The source of the AVX-512 kernel.  The tests also compile it for processors without AVX-512.
using WideKernel = VectorKernel<Vector16, 2>;

}  // namespace miner
