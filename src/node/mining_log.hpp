// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "log/logger.hpp"
#include "miner/kernel_choice.hpp"

namespace node {

/// Logs which kernel the miner uses, and a warning for each kernel that failed its self-test.
void log_kernel_choice(const miner::KernelChoice& choice, const logging::Logger& log);

}  // namespace node
