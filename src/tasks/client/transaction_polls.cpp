// SPDX-License-Identifier: Apache-2.0
#include "client/transaction_polls.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <thread>

namespace client {

TransactionPolls::TransactionPolls(const std::string& id, api::WaitGoal goal, int seconds)
    : path_{"/v1/transactions/" + id},
      goal_{goal},
      deadline_{Clock::now() + std::chrono::seconds{seconds}} {}

std::string TransactionPolls::next_path() {
    constexpr std::chrono::milliseconds kPause{100};
    std::this_thread::sleep_until(next_request_);
    next_request_ = Clock::now() + kPause;
    const auto seconds =
        std::clamp<std::int64_t>((deadline_ - Clock::now() + kPause) / std::chrono::seconds{1}, 0,
                                 api::kLateFinalitySeconds);
    const auto goal = goal_;
    if (goal_ == api::WaitGoal::saved) goal_ = api::WaitGoal::block;
    return fmt::format("{}?wait={}&timeout={}", path_, api::name_of(goal), seconds);
}

}  // namespace client
