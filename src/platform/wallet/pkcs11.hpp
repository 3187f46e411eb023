// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "jose/key.hpp"
#include "wallet/error.hpp"
#include "wallet/pkcs11_uri.hpp"

namespace wallet {

/// The token has refused the PIN, or the PIN was not tried because the token could lock it.
struct PinError : Error {
    using Error::Error;
};

/// A PKCS#11 session with the token of a URI.  All functions throw Error.  Only one thread at a
/// time may use it, and it must not exist while the process forks.
///
/// The module is finalised when its last session ends.  Some modules find a token that was
/// connected again only after that.
class Pkcs11Session {
  public:
    enum class Access { read, write };
    Pkcs11Session(const Pkcs11Uri& uri, Access access);
    ~Pkcs11Session();

    /// Returns true if one more wrong PIN would lock the token.
    [[nodiscard]] bool is_final_try() const;
    /// Returns true if the token reports a wrong PIN since the last correct one.
    [[nodiscard]] bool has_counted_wrong_pin() const;
    /// Throws PinError if the token refuses the PIN, and Error if the login fails in another way.
    void log_in(std::string_view pin);

    // These functions concern the key of the URI.  They require `log_in`.

    /// Creates an RSA key that can only sign and cannot leave the token.  Throws if it exists.
    void generate_key(int bits);
    [[nodiscard]] jose::PublicKey read_public_key();
    /// Returns the RS256 signature of the text.
    std::string sign(std::string_view text);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace wallet
