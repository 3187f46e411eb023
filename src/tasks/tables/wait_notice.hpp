// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <mutex>
#include <string>
#include <utility>

#include "client/clock.hpp"
#include "client/node.hpp"
#include "os/worker.hpp"

namespace tables {

/// Tells the user why the node does not save rows, during one wait of at most `seconds`.
/// If the transport allows it, a thread does so while the node holds back an answer.
class WaitNotice {
  public:
    WaitNotice(client::Node node, int seconds);

    /// Call it after each answer that means more waiting.  It says each cause once.
    void update();

  private:
    client::Node node_;
    int seconds_;
    client::Clock::Instant begin_ = node_.clock().steady_now();
    std::mutex mutex_;  // guards the next two
    client::Clock::Instant next_request_ = begin_;
    std::string said_;
    os::Worker watcher_;
};

}  // namespace tables
