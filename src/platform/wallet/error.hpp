// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stdexcept>

namespace wallet {

/// An error of the user or the environment.  what() is a message for the user and never contains a
/// secret.
struct Error : std::runtime_error {
    using std::runtime_error::runtime_error;
};

}  // namespace wallet
