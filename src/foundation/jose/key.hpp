// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"

namespace jose {

/// An RSA public key that the protocol accepts: the exponent is 65537, the modulus has 2048, 3072
/// or 4096 bits with the highest and the lowest bit set, and the key does not have the ROCA
/// weakness (CVE-2017-15361).  Every object of this class has been checked.
class PublicKey {
  public:
    /// The modulus in big-endian order, without leading zeros.
    [[nodiscard]] const std::string& modulus() const { return modulus_; }
    [[nodiscard]] int bits() const { return static_cast<int>(modulus_.size()) * 8; }
    /// The SHA-256 thumbprint of the key (RFC 7638).
    [[nodiscard]] const base::KeyId& id() const { return id_; }
    bool operator==(const PublicKey& other) const { return modulus_ == other.modulus_; }

    /// Returns `weak_key` if the key is not accepted.
    static base::Result<PublicKey> from_modulus(std::string big_endian);
    /// Reads a JWK (RFC 7517) with exactly the members `kty`, `n` and `e`.  Returns
    /// `payload_members`, `payload_value`, `bad_base64url` or `weak_key` for any other.
    static base::Result<PublicKey> from_jwk(const base::Json& jwk);

  private:
    PublicKey() = default;
    std::string modulus_;
    base::KeyId id_;
};

/// Returns the JWK {"e":"AQAB","kty":"RSA","n":…}.
base::Json to_jwk(const PublicKey& key);
/// Returns the key in PKCS#1 PEM ("BEGIN RSA PUBLIC KEY") with lines of 64 characters, the format
/// of the prototype.
std::string to_pem(const PublicKey& key);

}  // namespace jose
