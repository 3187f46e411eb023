// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace jose {

inline constexpr int kPbes2IterationsMin = 600'000;
inline constexpr int kPbes2IterationsMax = 1'200'000;

/// Random bytes for one JWE.  The caller provides them, because this module has no source of
/// randomness.
struct JweRandomness {
    std::string salt;         // 16 bytes, the header member p2s
    std::string content_key;  // 32 bytes
    std::string iv;           // 12 bytes
};

/// Encrypts a text with a passphrase as compact JWE (RFC 7516), with PBES2-HS512+A256KW and A256GCM
/// (RFC 7518 sections 4.8 and 5.3).  The header has the members alg, chk, cty, enc, p2c and p2s.
/// Requires: `random` has the sizes above, and `iterations` is within the limits above.
std::string encrypt_with_passphrase(std::string_view plaintext, std::string_view passphrase,
                                    int iterations, std::string_view content_type,
                                    const JweRandomness& random);

/// Decrypts a JWE.  Returns `bad_jwe` if it is damaged, uses other algorithms or has iterations
/// outside the limits.  Returns `wrong_passphrase` if the key cannot be unwrapped.  In a JWE
/// without `chk`, a changed salt or wrapped key has this result too.
base::Result<std::string> decrypt_with_passphrase(std::string_view jwe,
                                                  std::string_view passphrase);

}  // namespace jose
