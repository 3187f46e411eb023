// SPDX-License-Identifier: Apache-2.0
// Delivers the changes of one webhook: in order, at least once, and without ever giving up.
//
// There is no queue.  The changes are read from the blocks, a page at a time, so a receiver that is
// down costs neither memory nor disk.  The position is saved only after the receiver has accepted a
// change, and at most once per second, because a sync for each change would limit the rate.  So a
// crash repeats the changes of about one second, and loses none.
#pragma once
#include <condition_variable>
#include <mutex>
#include <thread>

#include "api/status/node_info.hpp"
#include "chain/valid_block.hpp"
#include "log/logger.hpp"
#include "webhooks/receiver.hpp"

namespace webhooks {

/// Passes the newest chain from the loop to the threads that deliver.
class FollowedChain {
  public:
    explicit FollowedChain(chain::ValidBlockPtr tip) : tip_{std::move(tip)} {}

    void set(chain::ValidBlockPtr tip);
    [[nodiscard]] chain::ValidBlockPtr tip() const;
    /// Returns when a block above this height is final, after a stop, or after a second.
    void wait_beyond(base::Height height, const std::stop_token& stop) const;

  private:
    mutable std::mutex mutex_;
    mutable std::condition_variable_any changed_;
    chain::ValidBlockPtr tip_;
};

/// It has its own thread, so a slow receiver delays nothing else.
class Delivery {
  public:
    /// Throws std::system_error.
    Delivery(const Webhook& webhook, const WebhookFiles& files, const FollowedChain& chain,
             const logging::Logger& log);

    [[nodiscard]] const Webhook& webhook() const { return webhook_; }
    /// Any thread may call it.  It waits neither for the disk nor for the receiver.
    [[nodiscard]] api::WebhookInfo info() const;
    /// The destructor then has less to wait for.
    void request_stop() { thread_.request_stop(); }

  private:
    void run(const std::stop_token& stop);
    std::optional<Failure> deliver_page(const std::stop_token& stop);
    void advance(const api::ChangePosition& position, bool was_delivered);
    void record(const Failure& failure);
    void log_problem() const;
    void save();

    const Webhook webhook_;
    const WebhookFiles& files_;
    const FollowedChain& chain_;
    const logging::Logger& log_;

    // Only the thread uses these members.
    Receiver receiver_{webhook_};
    Progress progress_;
    Progress saved_ = progress_;
    std::chrono::steady_clock::time_point next_save_;
    std::int64_t failures_in_a_row_ = 0;

    mutable std::mutex mutex_;  // for `info_`
    api::WebhookInfo info_;
    std::jthread thread_;
};

}  // namespace webhooks
