// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace programs {

// Exit codes of jotchain: 0 success; 1 a rule or a contract refused the request, or `status`,
// `verify` or `config check` found a problem; 2 wrong usage or a mistake in the configuration; 3
// the machine failed; 4 the outcome of a transaction is unknown.

/// Ends the program with this exit code.  The command has already printed the reason.
struct ExitCode {
    int value = 0;
};

}  // namespace programs
