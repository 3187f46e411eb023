// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <string>

#include "api/records/transaction_wait.hpp"
#include "client/clock.hpp"

namespace client {

/// Makes the requests of a client that asks for a transaction until it has reached a goal.
///
/// The node delays its answers (docs/API.md, "Waiting for finality").  An older or a busy node
/// answers at once, so this class also keeps a pause between the requests.
class TransactionPolls {
  public:
    /// The client waits for at most `seconds` from now on.
    TransactionPolls(Clock& clock, const std::string& id, api::WaitGoal goal, int seconds);

    [[nodiscard]] bool has_time() const { return clock_.steady_now() < deadline_; }
    /// Waits until the next request is due, and returns its path and query.  Only the first request
    /// has the goal `saved`, so a late finality delays the client only once.
    std::string next_path();

  private:
    Clock& clock_;
    std::string path_;
    api::WaitGoal goal_;
    Clock::Instant deadline_;
    Clock::Instant next_request_;
};

}  // namespace client
