// SPDX-License-Identifier: Apache-2.0
// Compact JWE (RFC 7516) with A256GCM for private values.  Each function for decryption accepts
// only the algorithms of its counterpart, and returns `bad_jwe` for every kind of failure.
#pragma once
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "jose/secret.hpp"

namespace jose {

/// Key files have about 3 kB.
inline constexpr std::size_t kJweBytesMax = 64 * 1024;

/// Returns this number of cryptographically secure random bytes.
using RandomBytes = std::function<std::string(std::size_t)>;

/// With the algorithm `dir` (RFC 7518 section 4.5).  Requires: the key has 32 bytes.
std::string encrypt_directly(std::string_view plaintext, const Secret& key,
                             const RandomBytes& random_bytes);
base::Result<std::string> decrypt_directly(std::string_view jwe, const Secret& key,
                                           std::size_t bytes_max = kJweBytesMax);

/// Returns the public JWK (RFC 8037) of a private X25519 key of 32 bytes.
base::Json agreement_jwk(const Secret& private_key);
/// Returns true if the JWK is a public X25519 key without further members.
bool is_agreement_jwk(const base::Json& jwk);

/// With the algorithm `ECDH-ES+A256KW` (RFC 7518 section 4.6).  Returns `bad_jwe` if the key of the
/// recipient is malformed or has a low order.
base::Result<std::string> encrypt_for(std::string_view plaintext, const base::Json& recipient,
                                      const RandomBytes& random_bytes);
base::Result<std::string> decrypt_as_recipient(std::string_view jwe, const Secret& private_key);

}  // namespace jose
