// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <mutex>

#include "api/request.hpp"
#include "node/heartbeat.hpp"
#include "node/serving/metrics_text.hpp"

namespace node {

/// Records what the metrics count, and answers `GET /metrics`.  The counters stay when the node
/// reopens.  Any thread may call this class.  No function waits for the loop thread, so a scrape
/// also succeeds while that thread hangs.
class Metrics {
  public:
    void record_tip(const chain::ValidBlock& old_tip, const chain::ValidBlock& new_tip);
    void record_request(const api::Request& request, int status, double elapsed_seconds);

    [[nodiscard]] api::Response scrape(const engine::View& view, const api::NodeInfo& info,
                                       const Heartbeat& loop) const;

  private:
    MetricRegistry registry_;
    mutable std::mutex mutex_;  // guards `chain_`
    api::ChainTotals chain_;
};

}  // namespace node
