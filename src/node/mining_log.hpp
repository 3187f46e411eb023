// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "miner/kernel_choice.hpp"
#include "node/logger.hpp"

namespace node {

/// Logs which kernel the miner uses, and a warning for each kernel that failed its self-test.
void log_kernel_choice(const miner::KernelChoice& choice, const Logger& log);

}  // namespace node
