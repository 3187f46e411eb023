// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <string>

#include "api/status/disk_forecast.hpp"
#include "api/status/node_info.hpp"

namespace node {

/// Measures the hash rate of the miner and the free disk space, for `jotchain status`.  The hash
/// rate is an average over about a second.  Only the loop thread may use this class.
class ResourceMonitor {
  public:
    explicit ResourceMonitor(std::string home) : home_{std::move(home)} {}
    /// Sets `attempts`, `attempts_per_second`, `disk_free` and `disk_use_per_day`.  `attempts` is
    /// the number of attempts of the miner since its start.
    void measure(api::NodeInfo& info, std::int64_t attempts);

  private:
    std::string home_;
    api::DiskForecast forecast_;
    std::int64_t attempts_ = 0;  // at `measured_at_`
    std::int64_t per_second_ = 0;
    std::chrono::steady_clock::time_point measured_at_ = std::chrono::steady_clock::now();
};

}  // namespace node
