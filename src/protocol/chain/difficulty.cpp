// SPDX-License-Identifier: Apache-2.0
// The difficulty of the next block.
//
// Each block changes the difficulty according to the difference between the intended interval and
// the gap before its parent.  This is an exponential average, so it needs only the last gap, and
// miners cannot exploit the borders of a window.
//
// The formula is the relative form of ASERT.  The absolute form would compare the height with the
// time since an anchor block.  But a registry is idle at night, and then thousands of blocks would
// be missing and would be mined with very little work in the morning.  In the relative form a gap
// counts only once.  `gap_max` limits its effect, so a night lowers the difficulty by one limited
// step.
//
// Blocks 0 to 2 have very little work, so creating a network takes no time on any machine.  Block 3
// has at least `difficulty_min`.  From there, a new network has to find the difficulty that suits
// its miners.  With the usual half-life of 60 intervals, this would take over ten minutes.  So the
// first 200 blocks use a tenth of it, although their intervals vary more.
//
// All numbers are integers, so the result is the same on all machines.  The exponent is in units of
// 1/65536.  It is split into a whole part (a shift) and a fraction (a cubic polynomial).  The
// result is rounded to nearest.  If it were rounded down, a difficulty of 256 would stay at three
// quarters of the right value, and one below 108 could never rise.
#include "chain/difficulty.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "base/int128.hpp"
#include "ledger/limits.hpp"

namespace chain {

std::int64_t power_of_two(std::uint16_t fraction) {
    const std::uint64_t f = fraction;
    // For 65535 the sum is 18,446,563,080,438,344,768, which needs all 64 bits.
    const std::uint64_t sum = (195'766'423'245'049U * f) + (971'821'376U * f * f) +
                              (5'127U * f * f * f) + (std::uint64_t{1} << 47U);
    return 65'536 + static_cast<std::int64_t>(sum >> 48U);
}

std::int64_t next_difficulty(base::Height height, std::int64_t difficulty, std::int64_t gap,
                             const ledger::Params& params) {
    JOT_ASSERT(difficulty >= 1 && difficulty <= ledger::kDifficultyMax && gap >= 0);
    if (height <= kCreationEnd) return difficulty;
    const std::int64_t counted = std::min(gap, params.gap_max * params.interval_seconds);
    const std::int64_t ahead = (params.interval_seconds - counted) * 65'536;
    const std::int64_t half_life =
        height <= kEarlyEnd
            ? std::min(params.half_life_seconds, kEarlyHalfLife * params.interval_seconds)
            : params.half_life_seconds;
    const std::int64_t exponent = (ahead / half_life) - (ahead % half_life < 0 ? 1 : 0);  // floor
    const std::int64_t whole = std::clamp<std::int64_t>(exponent >> 16U, -100, 56);
    const auto fraction = static_cast<std::uint16_t>(exponent & 0xffff);
    base::uint128 scaled = base::uint128{static_cast<std::uint64_t>(difficulty)} *
                           static_cast<std::uint64_t>(power_of_two(fraction));
    unsigned down = 16;  // `scaled` is below 2^70, and below 2^126 after the shift by `whole`
    if (whole > 0)
        scaled <<= static_cast<unsigned>(whole);
    else
        down += static_cast<unsigned>(-whole);
    const base::uint128 rounded = (scaled + (base::uint128{1} << (down - 1))) >> down;
    if (rounded > static_cast<std::uint64_t>(ledger::kDifficultyMax)) return ledger::kDifficultyMax;
    return std::max(static_cast<std::int64_t>(rounded), params.difficulty_min);
}

}  // namespace chain
