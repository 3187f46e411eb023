// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>

#include "cli/common_options.hpp"

namespace programs {

/// Runs `work` in a background process.  Returns when `work` calls the function that it receives.
///
/// Until then the process belongs to the terminal: its messages appear there, Control-C stops it,
/// and it ends together with its parent process.  Afterwards it continues without the terminal.
/// Throws ExitCode if the process ends before it is ready.
///
/// Requires: this process has only one thread.
void run_in_background(const std::function<void(std::function<void()> when_ready)>& work);

/// Waits until the node of the data directory has all blocks of its peers, or makes no progress.
void wait_for_sync(const cli::CommonOptions& common);

/// Prints a warning if the node of the data directory was told to mine or vote, but may not.
void warn_of_missing_role(const cli::CommonOptions& common);

}  // namespace programs
