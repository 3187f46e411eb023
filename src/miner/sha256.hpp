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
inline constexpr std::size_t kChunk = 64;  // bytes per compression

Midstate initial_state();
/// Processes one chunk.  Requires: 64 bytes at `chunk`.
void compress(Midstate& state, const std::uint8_t* chunk);
/// Returns the hash that the state represents after the last chunk.
base::Hash digest(const Midstate& state);

}  // namespace miner
