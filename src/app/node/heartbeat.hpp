// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <chrono>

#include "node/service_manager.hpp"

namespace node {

/// Shows that the loop thread is alive: to `/healthz`, and to the watchdog of systemd.
///
/// The loop thread beats after each step, and wherever it waits for something that a restart would
/// not bring, such as a download or space on the disk.  No other thread may beat: that would hide a
/// loop that hangs.
class Heartbeat {
  public:
    explicit Heartbeat(ServiceManager& manager) : manager_{manager} {}

    /// While the saver hangs, the watchdog is not fed, so that systemd restarts the node.
    void beat(bool is_saver_stalled = false) {
        last_ = Clock::now();
        if (!is_saver_stalled) manager_.keep_alive();
    }
    /// The time since the last beat.  Any thread may call this.
    [[nodiscard]] std::chrono::seconds silence() const {
        return std::chrono::floor<std::chrono::seconds>(Clock::now() - last_.load());
    }

  private:
    using Clock = std::chrono::steady_clock;

    ServiceManager& manager_;
    std::atomic<Clock::time_point> last_{Clock::now()};
};

}  // namespace node
