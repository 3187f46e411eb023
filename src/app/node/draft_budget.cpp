// SPDX-License-Identifier: Apache-2.0
#include "node/draft_budget.hpp"

#include <algorithm>
#include <ctime>

namespace node {

namespace {

constexpr int kTimeDivisor = 10;  // drafts get a tenth of the time
constexpr int kDraftsPerInterval = 2;
constexpr int kSmallestDivisor = 10;  // a new tip allows a draft of at least `limit_` / 10
constexpr std::int64_t kMeasuredGasMin = 1'000'000;  // in smaller drafts, other costs dominate

}  // namespace

std::int64_t DraftBudget::gas_in(Duration time) const {
    return static_cast<std::int64_t>(static_cast<double>(time.count()) * gas_per_ns_);
}

std::optional<std::int64_t> DraftBudget::gas_for(const engine::RequestDraft& request,
                                                 Duration now) {
    limit_ = Duration{std::chrono::seconds{request.interval_seconds}} / kDraftsPerInterval /
             kTimeDivisor;
    credit_ = std::min(limit_, credit_ + (now - credited_until_) / kTimeDivisor);
    credited_until_ = now;
    is_first_draft_ = request.new_tip;
    if (request.new_tip) {
        // A smaller draft is not measured.  So after one very slow draft, the budget would remain
        // too small for a large transaction, and the miner would make only empty blocks.
        const auto gas_min = reserve_ > Duration{} ? kMeasuredGasMin : 0;
        return std::max(gas_min, gas_in(reserve_ + std::max(credit_, limit_ / kSmallestDivisor)));
    }
    if (now < kept_until_) return std::nullopt;
    // A smaller draft would leave out transactions that are in the previous one.
    if (credit_ < Duration{} || gas_in(credit_) < std::min(request.gas, gas_in(limit_)))
        return std::nullopt;
    return gas_in(credit_);
}

void DraftBudget::spend(std::int64_t gas, Duration took) {
    const auto from_reserve = is_first_draft_ ? std::min(took, reserve_) : Duration{};
    reserve_ -= from_reserve;
    credit_ = std::max(credit_ - (took - from_reserve), -limit_);
    kept_until_ = credited_until_ + kTimeDivisor * std::min(took, limit_ + from_reserve);
    if (gas < kMeasuredGasMin || took <= Duration{}) return;
    const double measured = static_cast<double>(gas) / static_cast<double>(took.count());
    gas_per_ns_ = std::min(measured, (gas_per_ns_ + measured) / 2);
}

void DraftBudget::block_mined() { reserve_ = kTimeDivisor * limit_; }

DraftBudget::Duration DraftTimer::now() const {
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return waited_ + std::chrono::seconds{used.tv_sec} + std::chrono::nanoseconds{used.tv_nsec};
}

}  // namespace node
