// SPDX-License-Identifier: Apache-2.0
#include <string>
#include <utility>

#include "api/status/metrics.hpp"

namespace api {

namespace {

constexpr const char* kMetricsIntroduction = R"(# Metrics

<!-- scripts/reference_pages.py writes this page from `jotchain metrics --reference`. -->

A node serves these metrics at `GET /metrics`, in the text format of Prometheus.
[Monitoring](OPERATIONS.md#prometheus) explains how to collect them, and what the alerts mean.

Counters begin at 0 when the node starts. No label contains a wallet, an address or a record.
)";

const char* metric_type_name(MetricType type) {
    switch (type) {
        case MetricType::counter: return "counter";
        case MetricType::gauge: return "gauge";
        case MetricType::histogram: return "histogram";
    }
    std::unreachable();
}

std::string metric_row(const Metric& metric) {
    std::string labels;
    for (const auto label : metric.labels)
        labels += (labels.empty() ? "`" : ", `") + std::string{label} + '`';
    return "| `" + std::string{metric.name} + "` | " + metric_type_name(metric.type) + " | " +
           labels + " | " + std::string{metric.help} + " |\n";
}

}  // namespace

std::string metrics_reference() {
    std::string text = kMetricsIntroduction;
    for (const auto& section : metric_sections()) {
        text += "\n## " + std::string{section.heading} +
                "\n\n| metric | type | labels | meaning |\n|---|---|---|---|\n";
        for (const auto& metric : section.metrics) text += metric_row(metric);
    }
    return text;
}

}  // namespace api
