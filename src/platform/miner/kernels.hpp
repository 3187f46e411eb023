// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "miner/sha256.hpp"

namespace miner {

/// A kernel hashes this many texts side by side.
inline constexpr std::size_t kLanes = 32;
/// The nonce cannot begin to vary after this word of the last chunk, because `"}` and the padding
/// must follow.
inline constexpr std::size_t kSharedRoundsMax = 12;
/// The miner passes this many schedules to a kernel at once.  They fit into the first-level cache.
inline constexpr std::size_t kSchedulesPerCall = 64;

/// The states of kLanes texts whose last chunk is partly hashed.
struct Lanes {
    using Words = std::array<std::uint32_t, kLanes>;

    /// Runs the shared rounds of `schedule` from the state before the last chunk, and stores the
    /// result in a lane.
    void set(std::size_t lane, const Midstate& midstate, const Schedule& schedule);

    std::size_t shared_rounds = kSharedRoundsMax;  // must be even; kernels skip these rounds
    std::array<Words, 8> variables{};              // the working variables after these rounds
    Words first_words{};                           // of the states before the last chunk
};

/// The inner loop of the miner, for one instruction set.  Any thread may run it.
struct Kernel {
    std::string_view name;
    /// Completes the hash of each lane with each schedule.  Returns the lowest value that the first
    /// 32 bits of these hashes have.
    std::uint32_t (*find_lowest)(const Lanes& lanes, std::span<const Schedule> schedules);
};

/// Returns the kernel that runs on every processor.
Kernel portable_kernel();
/// Returns all kernels whose instructions this processor and its operating system support.
std::vector<Kernel> supported_kernels();

}  // namespace miner
