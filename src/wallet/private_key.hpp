// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace wallet {

// Conversions of private RSA keys between DER, PEM and JWK.  The caller must wipe the results.

/// Generates a key with the exponent 65537 and returns it as PKCS#1 DER.  Throws Error.
std::string generate_private_der(int bits);

/// Converts unencrypted PKCS#1 or PKCS#8 PEM to PKCS#1 DER.  Returns `payload_value` if it is not
/// an RSA private key, has more than two primes, or is inconsistent.
base::Result<std::string> private_der_from_pem(std::string_view pem);

/// Returns the JWK with `kty`, `n`, `e` and the private members `d p q dp dq qi` (RFC 7518 section
/// 6.3).
std::string jwk_from_private_der(std::string_view der);

/// Converts such a JWK to PKCS#1 DER.  Returns a fault of JSON, `payload_members`, `payload_value`
/// or `bad_base64url`.  Does not check the key itself: jose::signer_from_der does.
base::Result<std::string> private_der_from_jwk(std::string_view jwk);

}  // namespace wallet
