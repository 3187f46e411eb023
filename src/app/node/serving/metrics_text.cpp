// SPDX-License-Identifier: Apache-2.0
// The only file that uses prometheus-cpp.
#include "node/serving/metrics_text.hpp"

#include <prometheus/client_metric.h>
#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/histogram.h>
#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <map>
#include <utility>

#include "base/assert.hpp"

namespace node {

namespace {

prometheus::Labels name_labels(const api::Metric& metric, const std::vector<std::string>& values) {
    JOT_ASSERT(values.size() == metric.labels.size());
    prometheus::Labels labels;
    for (std::size_t i = 0; i < values.size(); ++i) labels.emplace(metric.labels[i], values[i]);
    return labels;
}

template <class Kind>
struct RecordedMetric {
    explicit RecordedMetric(const api::Metric& metric)
        : row{metric}, family{std::string{metric.name}, std::string{metric.help}, {}} {}

    const api::Metric& row;
    prometheus::Family<Kind> family;  // has its own mutex
};

prometheus::MetricFamily read_family(const api::Metric& metric, const api::MetricSources& sources) {
    using Type = prometheus::MetricType;
    const bool is_counter = metric.type == api::MetricType::counter;
    prometheus::MetricFamily family{std::string{metric.name},
                                    std::string{metric.help},
                                    is_counter ? Type::Counter : Type::Gauge,
                                    {}};
    for (const auto& sample : metric.read(sources)) {
        auto& series = family.metric.emplace_back();
        (is_counter ? series.counter.value : series.gauge.value) = sample.value;
        for (const auto& [name, value] : name_labels(metric, sample.labels))
            series.label.push_back({name, value});
    }
    return family;
}

}  // namespace

struct MetricRegistry::Impl {
    const prometheus::Histogram::BucketBoundaries buckets{0.001, 0.005, 0.025, 0.1, 0.5, 2.5, 10};
    // Only the constructor adds to the maps.
    std::map<std::string_view, RecordedMetric<prometheus::Counter>> counters;
    std::map<std::string_view, RecordedMetric<prometheus::Histogram>> histograms;

    [[nodiscard]] std::vector<prometheus::MetricFamily> collect(
        const api::Metric& metric, const api::MetricSources& sources) const {
        if (metric.read != nullptr) return {read_family(metric, sources)};
        if (metric.type == api::MetricType::counter)
            return counters.at(metric.name).family.Collect();
        return histograms.at(metric.name).family.Collect();
    }
};

MetricRegistry::MetricRegistry() : impl_{std::make_unique<Impl>()} {
    for (const auto& section : api::metric_sections())
        for (const auto& metric : section.metrics) {
            if (metric.type == api::MetricType::histogram)
                impl_->histograms.try_emplace(metric.name, metric);
            else if (metric.read == nullptr)
                impl_->counters.try_emplace(metric.name, metric);
        }
}

MetricRegistry::~MetricRegistry() = default;

void MetricRegistry::increment(std::string_view name, const std::vector<std::string>& labels) {
    auto& counter = impl_->counters.at(name);
    counter.family.Add(name_labels(counter.row, labels)).Increment();
}

void MetricRegistry::observe(std::string_view name, const std::vector<std::string>& labels,
                             double elapsed_seconds) {
    auto& histogram = impl_->histograms.at(name);
    histogram.family.Add(name_labels(histogram.row, labels), impl_->buckets)
        .Observe(elapsed_seconds);
}

std::string MetricRegistry::text(const api::MetricSources& sources) const {
    std::vector<prometheus::MetricFamily> families;
    for (const auto& section : api::metric_sections())
        for (const auto& metric : section.metrics)
            for (auto& family : impl_->collect(metric, sources))
                if (!family.metric.empty()) families.push_back(std::move(family));
    return prometheus::TextSerializer{}.Serialize(families);
}

}  // namespace node
