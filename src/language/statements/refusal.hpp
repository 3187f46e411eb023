// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stdexcept>

namespace statements {

/// A statement proves nothing.  The message names the cause, and begins with a small letter.  It
/// has no text of the file except names that were checked.  The functions of this module throw this
/// and archive::Error.
class Refusal : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

}  // namespace statements
