// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace programs {

// Exit codes of jotchain: 0 success; 1 a rule or a contract refused the request, it was not
// confirmed in time, or `status`, `verify` or `config check` found a problem; 2 wrong usage or a
// mistake in the configuration; 3 the machine failed.

/// Ends the program with this exit code.  The command has already printed the reason.
struct ExitCode {
    int value = 0;
};

}  // namespace programs
