// SPDX-License-Identifier: Apache-2.0
// Follow-up blocks, which protocol version 2 adds.
//
// A block is final when the votes for it and for the next checkpoint are in the chain.  That needs
// further blocks, and in version 1 each of them needs a search for a nonce.  In version 2, proof of
// work elects a *leader*: the miner of the last block can extend it with *follow-up blocks*, which
// need almost no work.  So finality takes only as long as the votes travel.  All other blocks are
// *full blocks*.
//
// The argument for finality (finality.cpp) does not depend on what a block costs.  These rules keep
// the other properties of version 1:
// - A follow-up block adds only 1 to `work`, so a full block of another miner replaces all that
//   are not justified.
// - Follow-up blocks end soon after finality has stopped.  So `finality_timeout_blocks` still
//   counts work, and a part of a split network cannot reach it quickly.
// - The time must rise with every 16th block, which limits the number of blocks per second.  It
//   need not rise with a full block.  Otherwise a leader whose time is as far ahead as allowed
//   could keep all competitors out.
// - Every 1,024th block is a full one.  It ends the leader's *lease*, and adjusts the difficulty.
#pragma once
#include <algorithm>
#include <cstdint>

#include "chain/block_summary.hpp"
#include "chain/difficulty.hpp"

namespace chain {

inline constexpr std::int64_t kFollowUpAttempts = 256;
inline constexpr std::int64_t kLeaseBlocks = 1'024;
inline constexpr std::int64_t kBlocksPerSecondMax = 16;
/// BlockSummary::gap of a follow-up block, whose time does not affect the difficulty.
inline constexpr std::int64_t kFollowUpGap = -1;

inline bool has_follow_ups(const ledger::Rules& rules) { return rules.version >= 2; }

/// With a difficulty of 1, both kinds of blocks are the same, and count as full blocks.
inline bool is_follow_up(base::uint128 parent_work, const Header& header) {
    return header.difficulty > 1 && header.work == parent_work + 1;
}
inline bool is_follow_up(const BlockSummary& block) { return block.gap == kFollowUpGap; }

/// The difficulty that the work hash of a block must meet.
inline std::int64_t attempts_needed(const Header& header, bool follows_up) {
    return follows_up ? std::min(kFollowUpAttempts, header.difficulty) : header.difficulty;
}

/// Returns BlockSummary::gap.  A full block with the time of its parent counts as one second later,
/// so a miner cannot raise the difficulty faster than in version 1.
inline std::int64_t gap_of(base::uint128 parent_work, base::Time parent_iat, const Header& header) {
    if (is_follow_up(parent_work, header)) return kFollowUpGap;
    return std::max<std::int64_t>(header.iat.seconds - parent_iat.seconds, 1);
}

/// The lowest `iat` of the block at `height`.
inline base::Time earliest_time(base::Height height, base::Time parent_iat, bool follow_ups) {
    const bool must_rise = !follow_ups || height.value % kBlocksPerSecondMax == 0;
    return {parent_iat.seconds + (must_rise ? 1 : 0)};
}
inline base::Time earliest_time(const BlockSummary& parent) {
    return earliest_time(parent.height().next(), parent.header().iat, has_follow_ups(parent.rules));
}

/// Blocks 0 to 2 need little work, so they elect nobody.
inline bool is_within_lease(base::Height height) {
    return height > kCreationEnd.next() && height.value % kLeaseBlocks != 0;
}

/// The number of blocks above the last final one up to which follow-up blocks are allowed.
inline std::int64_t follow_up_window(const ledger::Params& params) {
    return 4 * params.checkpoint_interval + 12;
}

/// Returns true if the key that signed `parent` may add a follow-up block, provided that it may
/// mine.
inline bool allows_follow_up(const BlockSummary& parent) {
    const auto next = parent.height().next();
    const auto& params = parent.params();
    // The second condition lets follow-up blocks resume after a stall.  No chain can stay this
    // close to its justified checkpoint without making blocks final.
    return has_follow_ups(parent.rules) && is_within_lease(next) &&
           (next.value - parent.finality.final.value <= follow_up_window(params) ||
            next.value - parent.finality.justified.value <= 2 * params.checkpoint_interval);
}

}  // namespace chain
