// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/clock_check.hpp"

#include <algorithm>
#include <cstdlib>

namespace engine {

namespace {

constexpr std::size_t kBlocks = 3;  // that must agree
constexpr std::size_t kMinersMax = 256;
constexpr std::int64_t kJumpSeconds = 60;  // between two events; they are usually a second apart
constexpr std::int64_t kRecentSeconds = 30 * 60;  // in which an idle network mines three blocks

constexpr std::int64_t kLogAgainSeconds = 10;  // smaller changes are not logged

}  // namespace

void ClockCheck::begin_step(base::Time now) {
    if (std::abs(now.seconds - now_.seconds) > kJumpSeconds) {
        newest_.clear();
        last_.clear();
    }
    now_ = now;
}

bool ClockCheck::is_new(const base::KeyId& miner, base::Time block_time) const {
    const auto known = newest_.find(miner);
    return known == newest_.end() || known->second.time < block_time;
}

void ClockCheck::add(const base::KeyId& miner, base::Time block_time, const ledger::Params& params,
                     bool is_follow_up) {
    // A miner gives its draft a new time after each block interval, so an honest block can be that
    // old.
    const auto late = now_.seconds - block_time.seconds - params.interval_seconds;
    const auto early = block_time.seconds - now_.seconds;
    Block block{block_time, now_, 0, is_follow_up};
    if (late > params.future_seconds_max) block.error = late;
    if (early > params.future_seconds_max) block.error = -early;
    newest_.insert_or_assign(miner, block);
    if (newest_.size() > kMinersMax)
        newest_.erase(std::ranges::min_element(
            newest_, {}, [](const auto& known) { return known.second.arrived; }));
    last_.push_back(block);
    if (last_.size() > kBlocks) last_.pop_front();
}

bool ClockCheck::is_recent(const Block& block) const {
    return now_.seconds - block.arrived.seconds <= kRecentSeconds;
}

std::int64_t ClockCheck::error() const {
    if (last_.size() < kBlocks || !is_recent(last_.back())) return 0;
    const bool ahead = last_.back().error > 0;
    const auto disagrees = [&](const Block& block) {
        return block.error == 0 || (block.error > 0) != ahead;
    };
    if (std::ranges::any_of(last_, disagrees)) return 0;
    std::size_t miners = 0;
    for (const auto& [miner, block] : newest_) {
        if (!is_recent(block)) continue;
        if (disagrees(block)) return 0;
        ++miners;
    }
    if (!ahead && miners < 2) return 0;
    return std::ranges::min(last_, {}, [](const Block& block) { return std::abs(block.error); })
        .error;
}

std::int64_t ClockCheck::age_of_new_blocks() const {
    const auto age = [](const Block& block) { return block.arrived.seconds - block.time.seconds; };
    return last_.empty() ? 0 : age(std::ranges::min(last_, {}, age));
}

bool ClockCheck::rests_on_follow_ups() const {
    return std::ranges::any_of(last_, &Block::is_follow_up);
}

std::optional<std::string> ClockCheck::take_change() {
    const auto now = error();
    const bool has_changed =
        (now == 0) != (logged_error_ == 0) || std::abs(now - logged_error_) >= kLogAgainSeconds;
    if (!has_changed) return std::nullopt;
    logged_error_ = now;
    return now == 0 ? "The clock of this machine agrees with those of the other miners again."
                    : describe_clock_error(now);
}

std::string describe_clock_error(std::int64_t error) {
    if (error == 0) return {};
    return "The clock of this machine is " + std::to_string(std::abs(error)) + " s " +
           (error > 0 ? "ahead of" : "behind") +
           " the clocks of the other miners. This node does not mine until the clock is set.";
}

}  // namespace engine
