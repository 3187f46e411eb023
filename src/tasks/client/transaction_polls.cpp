// SPDX-License-Identifier: Apache-2.0
#include "client/transaction_polls.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace client {

TransactionPolls::TransactionPolls(Clock& clock, const std::string& id, api::WaitGoal goal,
                                   int seconds)
    : clock_{clock},
      path_{"/v1/transactions/" + id},
      goal_{goal},
      deadline_{clock_.steady_now() + std::chrono::seconds{seconds}} {}

std::string TransactionPolls::next_path() {
    constexpr std::chrono::milliseconds kPause{100};
    if (const auto time = clock_.steady_now(); time < next_request_)
        clock_.sleep_for(next_request_ - time);
    next_request_ = clock_.steady_now() + kPause;
    const auto seconds = std::clamp<std::int64_t>((deadline_ - clock_.steady_now() + kPause) /
                                                      std::chrono::seconds{1},
                                                  0, api::kLateFinalitySeconds);
    const auto goal = goal_;
    if (goal_ == api::WaitGoal::saved) goal_ = api::WaitGoal::block;
    return fmt::format("{}?wait={}&timeout={}", path_, api::name_of(goal), seconds);
}

}  // namespace client
