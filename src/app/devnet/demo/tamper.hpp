// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace devnet {

// Changes that an attacker could make to somebody else's transaction.  Both keep the signature.

/// Changes the first letter of "Increase" in the payload to a small one.
std::string change_letter(const std::string& token);
/// Replaces the algorithm in the protected header with "none".
std::string remove_algorithm(const std::string& token);

}  // namespace devnet
