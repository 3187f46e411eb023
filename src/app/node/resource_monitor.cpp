// SPDX-License-Identifier: Apache-2.0
#include "node/resource_monitor.hpp"

#include <filesystem>
#include <system_error>

#include "node/tick.hpp"

namespace node {

void ResourceMonitor::measure(api::NodeInfo& info, std::int64_t attempts) {
    using std::chrono::milliseconds;
    const auto now = std::chrono::steady_clock::now();
    const auto passed = std::chrono::duration_cast<milliseconds>(now - measured_at_).count();
    if (passed >= 900) {
        per_second_ = (attempts - attempts_) * 1'000 / passed;
        attempts_ = attempts;
        measured_at_ = now;
    }
    info.attempts = attempts;
    info.attempts_per_second = per_second_;
    std::error_code ignored;
    const auto space = std::filesystem::space(home_, ignored);
    info.disk_free = ignored ? 0 : static_cast<std::int64_t>(space.available);
    if (!ignored) forecast_.add(wall_clock(), info.disk_free);
    info.disk_use_per_day = forecast_.bytes_per_day();
}

}  // namespace node
