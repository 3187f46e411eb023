// SPDX-License-Identifier: Apache-2.0
// The two tokens of a login to the HTTP API (SPEC section 11).  They are never part of a block.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/result.hpp"
#include "jose/jws.hpp"

namespace ledger {

inline constexpr std::size_t kLoginTokenBytesMax = 4'096;  // for both types
inline constexpr std::int64_t kLoginSecondsMax = 600;      // from `iat` to `exp`, for both types
inline constexpr std::int64_t kLoginClockLeewaySeconds = 300;

/// What the node that receives a token knows.
struct LoginContext {
    std::vector<std::string> origins;  // its own; never taken from the request
    base::Time now;
};

/// The members that both types have.
struct Grant {
    std::string origin;  // `aud`
    std::vector<std::string> scopes;
    base::Time iat;
    base::Time exp;

    [[nodiscard]] bool has_scope(std::string_view scope) const;
    /// Returns the scopes, separated by spaces.
    [[nodiscard]] std::string scope_text() const;
    bool operator==(const Grant&) const = default;
};

/// A `login+jwt` whose signature is not verified.  With it, a wallet asks for an access token.
struct LoginToken {
    jose::Jws jws;
    Grant grant;
    std::string nonce;  // the challenge of the node
};

/// The payload of an `at+jwt` (RFC 9068).
struct AccessClaims {
    Grant grant;
    std::string id;         // `jti`
    base::WalletId wallet;  // `sub`
    base::KeyId key;        // `client_id`: the key that signed the login token
    bool operator==(const AccessClaims&) const = default;
};

/// An `at+jwt` whose signature is not verified.
struct AccessToken {
    jose::Jws jws;
    AccessClaims claims;
};

/// Returns whether the text has the form of a challenge: base64url of 48 bytes.
bool is_login_nonce(std::string_view text);

/// These check the syntax, the payload, the origin (`wrong_network`) and the times.
base::RuleResult<LoginToken> parse_login_token(std::string_view token, const LoginContext& context);
base::RuleResult<AccessToken> parse_access_token(std::string_view token,
                                                 const LoginContext& context);

base::Json login_payload(const Grant& grant, std::string_view nonce);
base::Json access_payload(const AccessClaims& claims);
/// Reverses `access_payload`.  Refuses with `payload_members` or `payload_value`.
base::RuleResult<AccessClaims> read_access_payload(const base::Json& payload);

/// Returns the detail for a token of a client that is not valid at the time of the node.
std::string point_to_clocks(base::Time now);

}  // namespace ledger
