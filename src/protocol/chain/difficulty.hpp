// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "base/id.hpp"
#include "ledger/params.hpp"

namespace chain {

/// Returns 2^(fraction / 65536) x 65536.  It uses the cubic polynomial of aserti3-2d (Bitcoin Cash,
/// 2020) with an error below 0.013 %.
std::int64_t power_of_two(std::uint16_t fraction);

inline constexpr base::Height kCreationEnd{2};     // the last block with the difficulty of block 0
inline constexpr base::Height kEarlyEnd{200};      // the last block with the shorter half-life
inline constexpr std::int64_t kEarlyHalfLife = 6;  // intervals

/// Returns the difficulty of the block at `height`.  `difficulty` is that of its parent, and `gap`
/// is the number of seconds from its grandparent to its parent.
///
/// Blocks 1 and 2 repeat the difficulty of block 0.  Each later block has D x 2^((interval -
/// min(gap, gap_max x interval)) / half-life), rounded to nearest (half up), within
/// [difficulty_min, 2^53 - 1].  Up to kEarlyEnd the half-life is at most kEarlyHalfLife intervals.
std::int64_t next_difficulty(base::Height height, std::int64_t difficulty, std::int64_t gap,
                             const ledger::Params& params);

}  // namespace chain
