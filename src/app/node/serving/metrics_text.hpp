// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "api/status/metrics.hpp"

namespace node {

/// Keeps the counters and histograms that the node records, and writes all metrics of the table in
/// the text format of Prometheus.  Any thread may call it.
class MetricRegistry {
  public:
    MetricRegistry();
    ~MetricRegistry();

    /// Requires: the table has a counter with this name, as many labels, and no `read`.
    void increment(std::string_view name, const std::vector<std::string>& labels);
    /// Requires the same of a histogram.
    void observe(std::string_view name, const std::vector<std::string>& labels,
                 double elapsed_seconds);

    [[nodiscard]] std::string text(const api::MetricSources& sources) const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace node
