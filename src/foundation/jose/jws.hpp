// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/result.hpp"
#include "jose/key.hpp"

namespace jose {

/// The type of a token: the member `typ` of the protected header (RFC 8725 section 3.11).
enum class Typ {
    block,
    transaction,
    wallet,
    function,
    vote,
    proof,
    link,
    login,
    access,
    reader,
    contract
};
/// Returns the text of the type, such as "block+jwt".  That of `access` is "at+jwt" (RFC 9068).
std::string_view name(Typ typ);

/// The limit for all tokens except block tokens, which have a lower limit, and proofs.
inline constexpr std::size_t kTokenBytesMax = 64 * 1024;
/// Proofs are never part of a block or a message.
inline constexpr std::size_t kProofBytesMax = 1024 * 1024;

/// A token in RFC 7515 compact serialization, split into its parts and decoded.  Its signature is
/// NOT verified yet.
struct Jws {
    std::string token;        // the whole text
    std::size_t signed_size;  // length of the signing input at the start of `token`
    Typ typ;
    base::KeyId kid;
    std::string payload;    // decoded, not yet parsed as JSON
    std::string signature;  // decoded
    std::string header;     // decoded protected header

    [[nodiscard]] std::string_view signing_input() const {
        return std::string_view{token}.substr(0, signed_size);
    }
};

/// Splits a token.  Returns `token_too_large`, `token_parts`, `bad_base64url` or
/// `protected_header`.  The header must be byte for byte one of the six orders of
/// {"alg":"RS256","kid":…,"typ":…}.  This excludes the attacks of RFC 8725 section 2, such as
/// `none`, HS256 with the public key as secret, `crit` and `jwk`, and also duplicate members and
/// whitespace.
base::Result<Jws> parse_jws(std::string_view token);
/// Does the same, and returns `wrong_typ` if the token has another type.  Only here, a proof can
/// have more than kTokenBytesMax.
base::Result<Jws> parse_jws(std::string_view token, Typ typ);

struct ProtectedHeader {
    Typ typ;
    base::KeyId kid;
};
/// Reads only the first part of a token.  It succeeds for every token that `parse_jws` accepts.
base::Result<ProtectedHeader> peek_header(std::string_view token);

/// Returns the header as this program writes it: {"alg":"RS256","kid":"<43>","typ":"…"}.
std::string protected_header(Typ typ, const base::KeyId& kid);
/// Returns base64url(header) + "." + base64url(payload).
std::string signing_input(Typ typ, const base::KeyId& kid, std::string_view payload);

/// Verifies RS256 signatures (RSASSA-PKCS1-v1_5 with SHA-256).  Caches an OpenSSL context for each
/// of the keys that were used last, so each thread needs its own Verifier.
class Verifier {
  public:
    Verifier();
    ~Verifier();
    Verifier(Verifier&&) noexcept;
    Verifier& operator=(Verifier&&) noexcept;

    /// Returns `bad_signature` if the signature is wrong, does not have the length of the modulus
    /// or is not smaller than it, or if `kid` is not the id of this key.
    base::Result<void> verify(const Jws& jws, const PublicKey& key);
    base::Result<void> verify(std::string_view signing_input, std::string_view signature,
                              const PublicKey& key);

    /// How many signatures it has checked so far.
    [[nodiscard]] std::int64_t count() const { return count_; }
    /// Counts signatures that other threads check in its place.
    void add_to_count(std::int64_t signatures) { count_ += signatures; }

  private:
    std::int64_t count_ = 0;
    struct Cache;
    std::unique_ptr<Cache> cache_;
};

/// A private key that can sign.  The key is in memory (`signer_from_der`); other implementations
/// can use a device.
class Signer {
  public:
    virtual ~Signer() = default;
    [[nodiscard]] virtual const PublicKey& key() const = 0;
    /// Returns the RS256 signature of the text, which is as long as the modulus.  Throws
    /// std::runtime_error if signing fails.  Two threads must not call it at the same time.
    virtual std::string sign(std::string_view text) = 0;
};

/// Reads a private key in PKCS#1 or PKCS#8 DER.  Returns `weak_key` if the key is not accepted, and
/// `payload_value` if the text is not an RSA private key.
base::Result<std::unique_ptr<Signer>> signer_from_der(std::string_view private_der);

/// Makes a signed token.  Its `kid` is the id of the signer's key.
std::string sign_token(Signer& signer, Typ typ, std::string_view payload);
/// Signs a signing input that already exists, such as that of a mined block.
std::string sign_input(Signer& signer, std::string_view signing_input);

}  // namespace jose
