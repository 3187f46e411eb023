// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <mutex>

#include "api/request.hpp"
#include "node/metrics_text.hpp"

namespace node {

/// Records what the metrics count, and answers `GET /metrics`.  The counters stay when the node
/// reopens.  Any thread may call this class.  No function waits for the loop thread, so a scrape
/// also succeeds while that thread hangs.
class Metrics {
  public:
    /// The loop thread calls this whenever it has published something.
    void record_loop_step();
    void record_tip(const chain::ValidBlock& old_tip, const chain::ValidBlock& new_tip);
    void record_request(const api::Request& request, int status, double elapsed_seconds);

    [[nodiscard]] api::Response scrape(const engine::View& view, const api::NodeInfo& info) const;

  private:
    using Clock = std::chrono::steady_clock;

    MetricRegistry registry_;
    mutable std::mutex mutex_;  // guards the members below
    api::ChainTotals chain_;
    Clock::time_point last_step_ = Clock::now();
};

}  // namespace node
