// SPDX-License-Identifier: Apache-2.0
#include "sim/difficulty_model.hpp"

#include <algorithm>

#include "base/int128.hpp"
#include "chain/difficulty.hpp"

namespace sim {

namespace {

/// Returns the mean time to find a block, in microseconds.
std::int64_t mean_time(std::int64_t difficulty, std::int64_t attempts_per_second) {
    const auto scaled =
        base::uint128{static_cast<std::uint64_t>(difficulty)} * static_cast<std::uint64_t>(kSecond);
    return static_cast<std::int64_t>(scaled / static_cast<std::uint64_t>(attempts_per_second));
}

}  // namespace

DifficultyModel::DifficultyModel(const ledger::Params& params, std::int64_t first_difficulty,
                                 std::uint64_t seed)
    : params_{params}, random_{seed}, difficulty_{first_difficulty} {}

/// Draws an exponentially distributed number with von Neumann's method (1951).  It only compares
/// numbers.  A logarithm could differ in its last bit between machines.
///
/// The method draws numbers as long as each is smaller than the one before.  If the length of this
/// sequence is odd, the first number is the fraction of the result.  Each failure adds one mean.
std::int64_t DifficultyModel::draw_exponential(std::int64_t mean) {
    for (std::uint64_t whole = 0;; ++whole) {
        const std::uint64_t first = random_.next();
        bool odd = true;
        std::uint64_t last = first;
        for (std::uint64_t next = random_.next(); next < last; next = random_.next()) {
            last = next;
            odd = !odd;
        }
        if (!odd) continue;
        const base::uint128 means = (base::uint128{whole} << 64U) + first;
        return static_cast<std::int64_t>((means * static_cast<std::uint64_t>(mean)) >> 64U);
    }
}

std::optional<ModelBlock> DifficultyModel::mine(const std::vector<Miners>& miners,
                                                std::int64_t until) {
    std::int64_t attempts = 0;
    for (const auto& group : miners) attempts += group.attempts;
    // A block is at least one second later than its parent, and that must not be too far in the
    // future.
    const std::int64_t from = std::max(now_, (iat_ + 1 - params_.future_seconds_max) * kSecond);
    const std::int64_t at =
        attempts == 0 ? until : from + draw_exponential(mean_time(difficulty_, attempts));
    if (at >= until) {
        now_ = std::max(now_, until);
        return std::nullopt;
    }
    now_ = at;
    std::size_t finder = 0;
    for (auto draw = random_.between(1, attempts); draw > miners[finder].attempts; ++finder)
        draw -= miners[finder].attempts;
    const std::int64_t ahead = std::min(miners[finder].time_ahead, params_.future_seconds_max);
    const std::int64_t iat = std::max(now_ / kSecond + ahead, iat_ + 1);
    const ModelBlock block{now_, difficulty_, finder};
    height_ = height_.next();
    difficulty_ = chain::next_difficulty(height_.next(), difficulty_, iat - iat_, params_);
    iat_ = iat;
    return block;
}

}  // namespace sim
