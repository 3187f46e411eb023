// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <gmock/gmock.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/base64url.hpp"
#include "oidc/account.hpp"
#include "oidc/provider_text.hpp"
#include "oidc/settings.hpp"
#include "tests/keys/test_keys.hpp"

namespace oidc {

inline constexpr std::int64_t kNow = 1'800'000'000;

inline Settings make_settings(std::string issuer = "https://login.example.org") {
    Settings settings;
    settings.issuer = std::move(issuer);
    settings.client_id = "node";
    settings.id_claim = "sub";
    settings.roles_by_group = {{"clerks", {"clerk", "reader"}}, {"audit", {"reader"}}};
    return settings;
}

/// Returns `object` with the members of the JSON text.  Null removes a member.
inline base::Json edit(base::Json object, std::string_view changes) {
    const auto parsed = parse_provider_json(changes).value();
    for (const auto& [name, value] : *parsed.members()) {
        object.erase(name);
        if (!value.is_null()) object.set(name, value);
    }
    return object;
}

inline base::Json make_claims(std::string_view changes = "{}") {
    return edit(base::Json::object({{"iss", make_settings().issuer},
                                    {"aud", "node"},
                                    {"sub", "17"},
                                    {"iat", kNow},
                                    {"exp", kNow + 1'000'000},
                                    {"nonce", "n"},
                                    {"name", "Anna"},
                                    {"groups", base::Json::Array{"clerks"}}}),
                changes);
}

/// The name of the test key is also its `kid`.
inline std::string sign_id_token(const base::Json& claims, const std::string& key = "alice",
                                 std::string_view header_changes = "{}") {
    const auto header = edit(base::Json::object({{"alg", "RS256"}, {"kid", key}}), header_changes);
    const auto input =
        base::base64url(base::write_json(header)) + '.' + base::base64url(base::write_json(claims));
    return input + '.' + base::base64url(test_keys::signer(key)->sign(input));
}

inline base::Json make_key_set(const std::string& key, std::string_view changes = "{}") {
    auto jwk = jose::to_jwk(test_keys::signer(key)->key());
    jwk.set("kid", key);
    return base::Json::object({{"keys", base::Json::Array{edit(jwk, changes)}}});
}

MATCHER_P2(FailsWith, kind, words, "") {
    if (arg) return false;
    *result_listener << static_cast<int>(arg.error().kind) << ": " << arg.error().reason;
    return arg.error().kind == kind && arg.error().reason.contains(words);
}

}  // namespace oidc
