// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "miner/kernel_choice.hpp"

namespace node {

/// Logs which kernel the miner uses, and a warning for each kernel that failed its self-test.
void log_kernel_choice(const miner::KernelChoice& choice, const logging::Logger& log);

/// Logs once why the wallet of the node may not mine or vote, and again when this changes.
class RoleLog {
  public:
    /// Call this every second.  Of `info`, it reads the wallet and its task.
    void update(const engine::View& view, const api::NodeInfo& info, const logging::Logger& log);

  private:
    int seconds_to_connect_ = 3;  // the blocks of a peer may give the role
    std::string logged_;
};

}  // namespace node
