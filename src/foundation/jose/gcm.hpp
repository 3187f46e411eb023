// SPDX-License-Identifier: Apache-2.0
// AES-256-GCM without the framing of JWE.  A key has 32 bytes, and a nonce 12.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "jose/secret.hpp"

namespace jose {

/// Returns the ciphertext, followed by its tag of 16 bytes.
std::string seal_gcm(const Secret& key, std::string_view nonce, std::string_view plaintext);
/// Returns nullopt unless `seal_gcm` has made the bytes with this key and nonce.
std::optional<std::string> open_gcm(const Secret& key, std::string_view nonce,
                                    std::string_view sealed);

}  // namespace jose
