// SPDX-License-Identifier: Apache-2.0
#include "api/status/disk_forecast.hpp"

#include <algorithm>
#include <cstddef>

namespace api {

namespace {

constexpr std::int64_t kDiskSampleSeconds = 3'600;
constexpr std::size_t kDiskSamplesMax = 49;
constexpr std::int64_t kDiskObservedSecondsMin = 6 * kDiskSampleSeconds;

}  // namespace

void DiskForecast::add(base::Time now, std::int64_t free_bytes) {
    if (!samples_.empty() && now < samples_.back().time) samples_.clear();  // the clock was set
    if (!samples_.empty() && now.seconds - samples_.back().time.seconds < kDiskSampleSeconds)
        return;
    samples_.push_back({now, free_bytes});
    if (samples_.size() > kDiskSamplesMax) samples_.pop_front();
}

std::int64_t DiskForecast::bytes_per_day() const {
    if (samples_.size() < 3 ||
        samples_.back().time.seconds - samples_.front().time.seconds < kDiskObservedSecondsMin)
        return 0;
    const auto rate = [](const Sample& from, const Sample& to) {
        const auto minutes = (to.time.seconds - from.time.seconds) / 60;
        return (from.free_bytes - to.free_bytes) / minutes * 24 * 60;
    };
    const auto& middle = samples_[samples_.size() / 2];
    return std::max<std::int64_t>(
        std::min(rate(samples_.front(), middle), rate(middle, samples_.back())), 0);
}

}  // namespace api
