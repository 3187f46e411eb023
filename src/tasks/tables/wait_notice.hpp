// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <utility>

#include "client/clock.hpp"
#include "client/node.hpp"

namespace tables {

/// Tells the user why the node does not save rows, during one wait of at most `seconds`.
class WaitNotice {
  public:
    WaitNotice(client::Node node, int seconds) : node_{std::move(node)}, seconds_{seconds} {}

    /// Call it after each answer that means more waiting.  It says each cause once.
    void update();

  private:
    client::Node node_;
    int seconds_;
    client::Clock::Instant begin_ = node_.clock().steady_now();
    client::Clock::Instant next_request_ = begin_;
    std::string said_;
};

}  // namespace tables
