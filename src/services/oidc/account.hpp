// SPDX-License-Identifier: Apache-2.0
// What the provider says about a person, or why it says nothing.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "base/result.hpp"

namespace oidc {

inline constexpr std::size_t kIdBytesMax = 255;
inline constexpr std::size_t kNameLettersMax = 64;
inline constexpr std::size_t kAccountRolesMax = 320;

struct Account {
    std::string issuer;
    std::string id;                  // never changes; UTF-8 without control characters
    std::string name;                // a valid name of a wallet
    std::vector<std::string> roles;  // sorted and distinct
    std::optional<std::int64_t> auth_time = {};
    /// A secret for `Provider::refresh`, or empty if the provider has given none.  It is a line of
    /// JSON with the provider's token and the last claims, and has less than 128 KiB.
    std::string refresh_token = {};
    base::Json claims = {};   // all of them, for the operator's test; do not store or log them
    std::string record = {};  // the key of the person's own record, which is then also `name`
};

struct Failure {
    enum class Kind : std::uint8_t {
        refused,        // the code, a token or the account is not acceptable
        no_role,        // the account is valid, but has no role, so it gets no wallet
        ended,          // the provider has disabled the account or ended the session
        unavailable,    // try again later
        misconfigured,  // the operator must act; the session can continue afterwards
    };
    Kind kind;
    std::string reason;  // whole sentences without a secret, for the log and the person
    /// Only with `no_role`.  A wallet that it already has must lose its roles.
    std::optional<Account> account = {};
    /// A refresh can fail after the provider has replaced its token.  Unless this is empty, the
    /// next attempt needs it in place of the old one.
    std::string refresh_token = {};
    base::Json claims = {};  // as in Account, if the provider has stated valid ones
    /// Only with `ended`.  The token of a later login of this person may have replaced this one.
    bool is_replaced = false;
};

template <class Value>
using Result = base::Result<Value, Failure>;

inline std::unexpected<Failure> fail(Failure::Kind kind, std::string reason) {
    return std::unexpected{Failure{kind, std::move(reason)}};
}

}  // namespace oidc
