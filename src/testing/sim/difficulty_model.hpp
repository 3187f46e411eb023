// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <vector>

#include "base/id.hpp"
#include "ledger/params.hpp"
#include "sim/random.hpp"

namespace sim {

inline constexpr std::int64_t kSecond = 1'000'000;  // microseconds

/// A group of miners that behave alike.
struct Miners {
    std::int64_t attempts = 0;    // per second, all of them together
    std::int64_t time_ahead = 0;  // seconds that they add to the time of a block, if it stays valid
};

struct ModelBlock {
    std::int64_t at = 0;  // when it was found, in microseconds
    std::int64_t difficulty = 0;
    std::size_t miners = 0;  // index of the group that found it
};

/// Simulates how long one chain needs for its blocks, in virtual time.  It uses the real formula
/// for the difficulty and the real limit for times in the future.  Blocks have no entries and reach
/// all miners at once, so there are no forks.
class DifficultyModel {
  public:
    DifficultyModel(const ledger::Params& params, std::int64_t first_difficulty,
                    std::uint64_t seed);

    /// Returns the next block if these miners find it before `until` (microseconds).  Otherwise
    /// returns nothing and advances the time to `until`.  Other miners can then continue, because
    /// the attempts of the past do not matter.
    std::optional<ModelBlock> mine(const std::vector<Miners>& miners, std::int64_t until);

    [[nodiscard]] std::int64_t now() const { return now_; }  // microseconds
    /// The difficulty of the next block.
    [[nodiscard]] std::int64_t difficulty() const { return difficulty_; }

  private:
    std::int64_t draw_exponential(std::int64_t mean);

    ledger::Params params_;
    Random random_;
    std::int64_t now_ = 0;
    // Of the last block:
    std::int64_t iat_ = 0;  // seconds
    base::Height height_{2};
    std::int64_t difficulty_;
};

}  // namespace sim
