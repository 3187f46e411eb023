// SPDX-License-Identifier: Apache-2.0
// Delivers the changes of one webhook: in order, at least once, and without ever giving up.
//
// There is no queue.  The changes are read from the blocks, a page at a time, so a receiver that is
// down costs neither memory nor disk.  The position is saved only after the receiver has accepted a
// change, and at most once per second, because a sync for each change would limit the rate.  So a
// crash repeats the changes of about one second, and loses none.
#pragma once
#include <mutex>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "chain/valid_block.hpp"
#include "log/logger.hpp"
#include "os/worker.hpp"
#include "webhooks/receiver.hpp"

namespace webhooks {

/// Passes the newest chain from the loop to the threads that deliver.
using FollowedChain = base::Latest<chain::ValidBlock>;

/// It has its own thread, so a slow receiver delays nothing else.
class Delivery {
  public:
    /// Throws std::system_error.
    Delivery(const Webhook& webhook, const WebhookFiles& files, const FollowedChain& chain,
             const logging::Logger& log);

    [[nodiscard]] const Webhook& webhook() const { return webhook_; }
    /// Any thread may call it.  It waits neither for the disk nor for the receiver.
    [[nodiscard]] api::WebhookInfo info() const;
    /// Call this when more blocks are final.
    void wake() { worker_.wake(); }
    /// The destructor then has less to wait for.
    void request_stop() { worker_.request_stop(); }

  private:
    os::Worker::Pause run_round(const std::stop_token& stop);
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
    os::Worker worker_;
};

}  // namespace webhooks
