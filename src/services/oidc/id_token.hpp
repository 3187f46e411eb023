// SPDX-License-Identifier: Apache-2.0
// The rules for an ID token (OpenID Connect Core, sections 3.1.3.7 and 12.2), as pure functions.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "oidc/account.hpp"
#include "oidc/settings.hpp"
#include "oidc/signature.hpp"

namespace oidc {

inline constexpr std::size_t kIdTokenBytesMax = std::size_t{64} * 1024;
/// By how much the clocks of the node and the provider may differ.
inline constexpr std::int64_t kClockSlackSeconds = 120;

/// A fresh login can be this old.  It is also `max_age`, for which Glewlwyd refuses 0.
inline constexpr std::int64_t kFreshSeconds = 30;

/// Neither its signature nor its claims are checked yet.
struct IdToken {
    Signature signature;
    base::Json claims;
};

/// Refuses a token that is malformed, or whose algorithm is not accepted.
Result<IdToken> parse_id_token(std::string_view text);

struct Expected {
    std::string nonce;
    std::int64_t now = 0;
    std::optional<std::int64_t> fresh_since = {};
    /// Only for a refresh, whose token need not repeat the nonce.
    std::optional<std::string> subject = {};
};

Result<void> check_id_claims(const base::Json& claims, const Settings& settings,
                             const Expected& expected);

/// Reads a Unix time, which may have a fraction.
std::optional<std::int64_t> read_time(const base::Json& claims, std::string_view name);

}  // namespace oidc
