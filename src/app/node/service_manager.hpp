// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <string>
#include <string_view>

#include "os/file.hpp"

namespace node {

/// Tells systemd how the node is, with the datagrams that sd_notify(3) describes.  Does nothing
/// unless the environment has NOTIFY_SOCKET.  No function waits for systemd.  Only the loop thread
/// may use this class, so that the messages end when it hangs.
class ServiceManager {
  public:
    ServiceManager();
    ServiceManager(const ServiceManager&) = delete;
    ServiceManager& operator=(const ServiceManager&) = delete;

    /// Feeds the watchdog, and extends the timeout of the start until the node is ready.  Call it
    /// as often as you like: most calls send nothing.
    void keep_alive();
    /// Sets the line that `systemctl status` shows.  Requires: the text has no line break.
    void set_status(std::string text);
    void set_ready();
    void set_stopping() const;

  private:
    using Clock = std::chrono::steady_clock;

    void send_state();
    /// Returns false if the datagram was not delivered.
    bool send(std::string_view message) const;

    os::File socket_;
    std::string address_;                    // an abstract one begins with a null byte
    std::chrono::microseconds watchdog_{0};  // 0 if systemd does not watch this process
    std::string status_;
    bool is_ready_ = false;
    bool is_ready_sent_ = false;
    Clock::time_point next_message_;
};

}  // namespace node
