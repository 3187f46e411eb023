// SPDX-License-Identifier: Apache-2.0
// Only the functions with a `target` attribute contain instructions that a processor may lack.  A
// compiler option such as -mavx2 would also apply to the inline functions of the standard library,
// and the linker could choose those copies for the whole program.
#include "miner/kernels.hpp"

#ifdef __x86_64__
#include <cpuid.h>
#include <immintrin.h>
#endif

#include "miner/vector_kernel.hpp"

namespace miner {

namespace {

std::uint32_t run_portable(const Lanes& lanes, std::span<const Schedule> schedules) {
    return VectorKernel<Vector4, 1>::find_lowest(lanes, schedules);
}

#ifdef __x86_64__

[[gnu::target("avx2")]] std::uint32_t run_avx2(const Lanes& lanes,
                                               std::span<const Schedule> schedules) {
    return VectorKernel<Vector8, 1>::find_lowest(lanes, schedules);
}

[[gnu::target("avx512f")]] std::uint32_t run_avx512(const Lanes& lanes,
                                                    std::span<const Schedule> schedules) {
    return WideKernel::find_lowest(lanes, schedules);
}

/// The working variables of one lane, in the order that the SHA instructions require.
struct ShaRegisters {
    __m128i abef;
    __m128i cdgh;
};

/// Each SHA instruction needs the result of the previous one, so the kernel interleaves lanes.
constexpr std::size_t kShaStreams = 4;
using ShaStreams = std::array<ShaRegisters, kShaStreams>;

ShaStreams load_sha_streams(const Lanes& lanes, std::size_t lane) {
    const auto word = [&](std::size_t i) { return static_cast<int>(lanes.variables[i][lane]); };
    ShaStreams streams{};
    for (auto& stream : streams) {
        stream = {_mm_set_epi32(word(0), word(1), word(4), word(5)),
                  _mm_set_epi32(word(2), word(3), word(6), word(7))};
        ++lane;
    }
    return streams;
}

[[gnu::target("sha")]] void run_two_rounds(ShaStreams& streams, const std::uint32_t* scheduled) {
    const auto words = _mm_loadu_si64(scheduled);
    for (auto& stream : streams)
        stream = {_mm_sha256rnds2_epu32(stream.cdgh, stream.abef, words), stream.abef};
}

[[gnu::target("sha"), gnu::flatten]] std::uint32_t run_sha_ni(const Lanes& lanes,
                                                              std::span<const Schedule> schedules) {
    std::uint32_t lowest = UINT32_MAX;
    for (std::size_t lane = 0; lane < kLanes; lane += kShaStreams) {
        const auto start = load_sha_streams(lanes, lane);
        for (const auto& schedule : schedules) {
            auto streams = start;
            for (std::size_t round = lanes.shared_rounds; round < kSharedRoundsMax; round += 2)
                run_two_rounds(streams, &schedule[round]);
#pragma GCC unroll 26
            for (std::size_t round = kSharedRoundsMax; round < kRounds; round += 2)
                run_two_rounds(streams, &schedule[round]);
            for (std::size_t i = 0; i < kShaStreams; ++i) {
                const auto a = reinterpret_cast<Vector4>(streams[i].abef)[3];
                lowest = std::min(lowest, a + lanes.first_words[lane + i]);
            }
        }
    }
    return lowest;
}

/// Asks the processor directly, because `__builtin_cpu_supports` of some compilers lacks "sha".
bool has_sha_ni() {
    unsigned features = 0;
    unsigned ignored = 0;
    return __get_cpuid_count(7, 0, &ignored, &features, &ignored, &ignored) != 0 &&
           (features & bit_SHA) != 0;
}

#endif

}  // namespace

void Lanes::set(std::size_t lane, const Midstate& midstate, const Schedule& schedule) {
    first_words.at(lane) = midstate[0];
    const auto state = run_rounds(midstate, schedule, shared_rounds);
    for (std::size_t i = 0; i < state.size(); ++i) variables[i][lane] = state[i];
}

Kernel portable_kernel() { return {"portable", run_portable}; }

std::vector<Kernel> supported_kernels() {
    std::vector<Kernel> kernels{portable_kernel()};
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx2")) kernels.push_back({"AVX2", run_avx2});
    if (has_sha_ni()) kernels.push_back({"SHA-NI", run_sha_ni});
    if (__builtin_cpu_supports("avx512f")) kernels.push_back({"AVX-512", run_avx512});
#endif
    return kernels;
}

}  // namespace miner
