// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "base/id.hpp"
#include "ledger/params.hpp"

namespace engine {

/// Compares this machine's clock with the times of new blocks from other registered miners.  Nobody
/// else can make such blocks, whatever peers claim.  Each must have cost its miner work, see
/// `may_show_clock_error` in block_gossip.cpp.
///
/// The clock counts as wrong if the last three of these blocks were each more than
/// `future_seconds_max` off in the same direction.  Two rules prevent that a single miner stops all
/// others with wrong times:
/// - The newest block of each other miner that was active lately must be off as well.
/// - The clock counts as right again if no such block has arrived for half an hour, because then
///   nobody else mines.
///
/// If only one other miner is active, nobody knows which of the two clocks is wrong.  Then the
/// miner whose clock is ahead stops, because the other one refuses its blocks.  The miner whose
/// clock is behind continues.  All nodes accept its blocks, so there is one chain and no record is
/// lost.
class ClockCheck {
  public:
    /// Call this first in each step of the engine.  If the clock has jumped, because somebody set
    /// it or the machine slept, the check starts from the beginning.
    void begin_step(base::Time now);
    /// Returns true if the block is younger than all known ones of its miner.  Others say nothing
    /// about the clock, because anyone can send old blocks again.
    [[nodiscard]] bool is_new(const base::KeyId& miner, base::Time block_time) const;
    /// Adds a new block.  Requires: a registered miner other than this node signed it.
    void add(const base::KeyId& miner, base::Time block_time, const ledger::Params& params,
             bool is_follow_up = false);
    /// Returns by how many seconds our clock is ahead of the others, or behind them if negative.
    /// Returns 0 if it seems to be right.
    [[nodiscard]] std::int64_t error() const;
    /// Returns how many seconds old each of the last blocks was at least when it arrived.  That
    /// shows a difference between the clocks that is too small for `error`.
    [[nodiscard]] std::int64_t age_of_new_blocks() const;
    /// Follow-up blocks cost nothing, so an error that rests on them may be the lie of a leader.
    [[nodiscard]] bool rests_on_follow_ups() const;

    /// Returns a line for the log if the error has changed since the last call.
    std::optional<std::string> take_change();

  private:
    struct Block {
        base::Time time;
        base::Time arrived;
        std::int64_t error = 0;  // of our clock according to this block, in the form of `error`
        bool is_follow_up = false;
    };
    [[nodiscard]] bool is_recent(const Block& block) const;

    base::Time now_;
    std::map<base::KeyId, Block> newest_;  // of each miner
    std::deque<Block> last_;               // of all miners, at most three
    std::int64_t logged_error_ = 0;        // that `take_change` reported last
};

/// Describes the error and its consequences for users.  Returns an empty string if `error` is 0.
std::string describe_clock_error(std::int64_t error);

}  // namespace engine
