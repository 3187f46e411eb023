// SPDX-License-Identifier: Apache-2.0
// The table of metrics.  `GET /metrics` and docs/METRICS.md are both made from it.
#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "api/status/chain_totals.hpp"
#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// What the operating system says about the process.  A value that it does not reveal is nullopt.
struct ProcessUsage {
    std::optional<double> cpu_seconds;
    std::optional<std::int64_t> resident_bytes;
    std::optional<std::int64_t> open_files;
    std::optional<std::int64_t> open_files_max;
};

/// Everything that a scrape reads.  It must wait neither for the loop thread nor for the disk, so a
/// metric must not read records or old blocks.
struct MetricSources {
    const engine::View& view;
    const NodeInfo& info;
    ChainTotals chain = {};
    ProcessUsage process = {};
    base::Time now = {};
    double loop_step_age_seconds = 0;
};

struct MetricSample {
    double value = 0;
    std::vector<std::string> labels = {};  // the values, in the order of Metric::labels
};

enum class MetricType : std::uint8_t { counter, gauge, histogram };

struct Metric {
    std::string_view name;
    MetricType type;
    std::string_view help;
    /// Returns no sample if the metric does not apply to this node.  Null for a metric that the
    /// node records when something happens.
    std::vector<MetricSample> (*read)(const MetricSources&);
    /// The names.  No client or peer may be able to choose a value, because each value costs memory
    /// in the node and in Prometheus.
    std::vector<std::string_view> labels = {};
};

struct MetricSection {
    std::string_view heading;
    std::vector<Metric> metrics;
};

// The metrics without `read`.
inline constexpr std::string_view kHttpRequestsMetric = "jotchain_http_requests_total";
inline constexpr std::string_view kHttpDurationMetric = "jotchain_http_request_duration_seconds";

std::span<const MetricSection> metric_sections();

/// Returns the content of docs/METRICS.md.
std::string metrics_reference();

}  // namespace api
