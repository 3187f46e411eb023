// SPDX-License-Identifier: Apache-2.0
// A Token Status List (draft-ietf-oauth-status-list) with two bits for each certificate.
#pragma once
#include <cstdint>
#include <map>
#include <string>

#include "base/id.hpp"
#include "base/json.hpp"
#include "jose/jws.hpp"

namespace certificates {

enum class TokenStatus : std::uint8_t { valid = 0, invalid = 1, suspended = 2 };

/// A list of this length has 16 MiB before it is compressed.
inline constexpr std::int64_t kStatusIndexEnd = std::int64_t{1} << 26;

/// Returns the claim `status_list`.  Its length is a multiple of 4,096, and each index that is not
/// given is invalid.  Requires: all indexes are from 0 to below kStatusIndexEnd.
base::Json describe_statuses(const std::map<std::int64_t, TokenStatus>& statuses);

/// Returns the indexes in the token of a list that are not invalid.  A damaged token has none.
std::map<std::int64_t, TokenStatus> read_statuses(std::string_view token);
/// An unknown number means `invalid`.
TokenStatus to_token_status(std::int64_t number);

/// Returns the token of a list at `uri`.  It is `previous` if that differs only in its time, and is
/// less than a day old.  It expires after 30 days, so that nobody can serve an old one permanently.
std::string sign_status_list(jose::Signer& signer, const std::string& issuer,
                             const std::string& uri, const base::Json& list,
                             const std::string& previous, base::Time now);

/// Returns a JWT whose `kid` is the thumbprint of the signer's key.
std::string sign_jwt(jose::Signer& signer, const char* typ, const base::Json& payload);
/// Returns the header (0) or the payload (1) of a JWT without verifying it, or null.
base::Json read_jwt_part(std::string_view token, int index);

}  // namespace certificates
