// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

#include "jose/secret.hpp"

namespace jose {

/// Fills `key` with the result of PBKDF2 with HMAC-SHA-512 (RFC 8018 section 5.2).
/// Requires: `key` has at most 64 bytes, and `iterations` is at least 1.
void derive_pbkdf2_key(std::string_view passphrase, std::string_view salt, int iterations,
                       Secret& key);

}  // namespace jose
