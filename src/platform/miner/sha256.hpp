// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/hash.hpp"

namespace miner {

/// The state of SHA-256 (FIPS 180-4) after some chunks of the text.
using Midstate = std::array<std::uint32_t, 8>;
inline constexpr std::size_t kChunk = 64;   // bytes per compression
inline constexpr std::size_t kRounds = 64;  // per compression
/// The message schedule of a chunk.  Each word includes the constant of its round.
using Schedule = std::array<std::uint32_t, kRounds>;

/// Runs one round.  `Word` is a 32-bit integer or a vector of them.  The rotations are written out,
/// because a function can return a wide vector only if it is compiled for a processor that has it.
template <typename Word>
[[gnu::always_inline]] inline void run_round(std::array<Word, 8>& state, std::uint32_t scheduled) {
    const auto [a, b, c, d, e, f, g, h] = state;
    const Word sum0 = (a >> 2U | a << 30U) ^ (a >> 13U | a << 19U) ^ (a >> 22U | a << 10U);
    const Word sum1 = (e >> 6U | e << 26U) ^ (e >> 11U | e << 21U) ^ (e >> 25U | e << 7U);
    const Word choice = ((f ^ g) & e) ^ g;
    const Word majority = ((a ^ b) & (b ^ c)) ^ b;
    const Word common = h + scheduled + choice + sum1;
    state = {common + majority + sum0, a, b, c, common + d, e, f, g};
}

Midstate initial_state();
/// Computes the schedule of a chunk.  Requires: 64 bytes at `chunk`.
Schedule expand_chunk(const std::uint8_t* chunk);
/// Returns the working variables after the first `count` rounds of a chunk.
Midstate run_rounds(Midstate state, const Schedule& schedule, std::size_t count);
/// Processes one chunk.  Requires: 64 bytes at `chunk`.
void compress(Midstate& state, const std::uint8_t* chunk);
/// Returns the hash that the state represents after the last chunk.
base::Hash digest(const Midstate& state);

}  // namespace miner
