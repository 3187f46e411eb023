// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stdexcept>

#include "base/result.hpp"

namespace client {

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

/// A transaction has neither applied nor failed for good, and may still do either.  Exit code 4.
class UnknownOutcomeError : public RefusedError {
  public:
    using RefusedError::RefusedError;
};

/// The user called the program in a wrong way.  Exit code 2.
class UsageError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

}  // namespace client
