// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/result.hpp"
#include "jose/secret.hpp"

namespace wallet {

// Conversions of private RSA keys between DER, PEM and JWK.  The caller must wipe the results.

/// Generates a key with the exponent 65537 and returns it as PKCS#1 DER.  Throws Error.
std::string generate_private_der(int bits);

/// Converts PKCS#1 or PKCS#8 PEM to PKCS#1 DER.  Returns `payload_value` if it is not an RSA
/// private key, has more than two primes, or is inconsistent.  With a passphrase, it returns
/// `wrong_passphrase` if the text cannot be decrypted.
base::Result<std::string> private_der_from_pem(std::string_view pem,
                                               const jose::Secret* passphrase = nullptr);
bool is_encrypted_pem(std::string_view pem);

/// Returns PKCS#8 PEM.  Unless `passphrase` is null, it is encrypted with PBKDF2 and AES-256-CBC.
std::string pem_from_private_der(std::string_view der, const jose::Secret* passphrase);

/// Returns the JWK with `kty`, `n`, `e` and the private members `d p q dp dq qi` (RFC 7518 section
/// 6.3).
std::string jwk_from_private_der(std::string_view der);

/// Converts such a JWK to PKCS#1 DER.  Returns a fault of JSON, `payload_members`, `payload_value`
/// or `bad_base64url`.  Does not check the key itself: jose::signer_from_der does.
base::Result<std::string> private_der_from_jwk(std::string_view jwk);

/// Does the same for the JWK of another program, which may have more members.  Also returns
/// `payload_value` if the key is inconsistent, or if `alg`, `use` or `key_ops` forbids RS256
/// signatures.
base::Result<std::string> private_der_from_foreign_jwk(std::string_view jwk);

}  // namespace wallet
