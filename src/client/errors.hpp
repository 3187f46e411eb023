// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stdexcept>

#include "base/result.hpp"

namespace programs {

// Exit codes of jotchain: 0 success; 1 a rule or a contract refused the request, it was not
// confirmed in time, or `status`, `verify` or `config check` found a problem; 2 wrong usage or a
// mistake in the configuration; 3 the machine failed.

/// A rule, a contract or a node refused the request.  Exit code 1.
class RefusedError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
    /// The message names the rule.
    explicit RefusedError(const base::Refusal& why);
};

/// The node refused the actions by rule 5.19: more than one admin must approve them.
class NeedsApprovalError : public RefusedError {
  public:
    using RefusedError::RefusedError;
};

/// The user called the program in a wrong way.  Exit code 2.
class UsageError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// Ends the program with this exit code.  The command has already printed the reason.
struct ExitCode {
    int value = 0;
};

}  // namespace programs
