// SPDX-License-Identifier: Apache-2.0
#include "ledger/tokens/login_token.hpp"
#include "base/time_text.hpp"

#include <algorithm>
#include <utility>

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// Returns an empty text if the member is not a string.  Requires: the member exists.
std::string string_claim(const Json& payload, std::string_view name) {
    const auto* text = payload.find(name)->string();
    return text == nullptr ? "" : *text;
}

base::RuleResult<Grant> read_grant(const Json& payload,
                                   std::initializer_list<std::string_view> known_scopes) {
    const auto* iat = payload.find("iat")->integer();
    const auto* exp = payload.find("exp")->integer();
    if (iat == nullptr || exp == nullptr || *iat < 0 || *exp < 0)
        return Refusal{Fault::payload_value, "iat, exp"};
    Grant grant{string_claim(payload, "aud"), {}, {*iat}, {*exp}};
    if (grant.origin.empty()) return Refusal{Fault::payload_value, "aud"};
    const auto text = string_claim(payload, "scope");
    for (std::size_t begin = 0; begin <= text.size();) {
        auto scope = text.substr(begin, text.find(' ', begin) - begin);
        if (std::ranges::count(known_scopes, scope) == 0 || grant.has_scope(scope))
            return Refusal{Fault::payload_value, "a scope is unknown or repeated"};
        begin += scope.size() + 1;
        grant.scopes.push_back(std::move(scope));
    }
    return grant;
}

base::RuleResult<void> check_grant(const Grant& grant, const LoginContext& context) {
    if (std::ranges::count(context.origins, grant.origin) == 0) return Fault::wrong_network;
    if (grant.exp < grant.iat || grant.exp.seconds - grant.iat.seconds > kLoginSecondsMax)
        return Refusal{Fault::lifetime_too_long, "the limit for a login is 600 seconds"};
    if (grant.iat.seconds > context.now.seconds + kLoginClockLeewaySeconds)
        return Refusal{Fault::token_not_yet_valid, point_to_clocks(context.now)};
    if (context.now >= grant.exp)
        return Refusal{Fault::token_expired, point_to_clocks(context.now)};
    return {};
}

Json grant_payload(const Grant& grant) {
    return Json::object({{"aud", grant.origin},
                         {"exp", grant.exp.seconds},
                         {"iat", grant.iat.seconds},
                         {"scope", grant.scope_text()}});
}

}  // namespace

bool Grant::has_scope(std::string_view scope) const {
    return std::ranges::count(scopes, scope) > 0;
}

std::string Grant::scope_text() const {
    std::string text;
    for (const auto& scope : scopes) text.append(text.empty() ? "" : " ").append(scope);
    return text;
}

bool is_login_nonce(std::string_view text) {
    return text.size() == 64 && base::base64url_decode(text).has_value();
}

base::RuleResult<LoginToken> parse_login_token(std::string_view token,
                                               const LoginContext& context) {
    if (token.size() > kLoginTokenBytesMax) return Fault::token_too_large;
    auto jws = jose::parse_jws(token, jose::Typ::login);
    if (!jws) return jws.fault();
    const auto payload = base::parse_json(jws->payload);
    if (!payload) return payload.fault();
    if (!base::has_members(*payload, {"aud", "exp", "iat", "nonce", "scope"}))
        return Fault::payload_members;
    auto grant = read_grant(*payload, {"browser", "private", "sessions"});
    if (!grant) return grant.error();
    auto nonce = string_claim(*payload, "nonce");
    if (!is_login_nonce(nonce)) return Refusal{Fault::payload_value, "nonce"};
    if (const auto valid = check_grant(*grant, context); !valid) return valid.error();
    return LoginToken{std::move(*jws), std::move(*grant), std::move(nonce)};
}

base::RuleResult<AccessClaims> read_access_payload(const Json& payload) {
    if (!base::has_members(payload,
                           {"aud", "client_id", "exp", "iat", "iss", "jti", "scope", "sub"}))
        return Fault::payload_members;
    auto grant = read_grant(payload, {"browser", "page", "private", "sessions", "sign"});
    if (!grant) return grant.error();
    if (string_claim(payload, "iss") != grant->origin) return Refusal{Fault::payload_value, "iss"};
    auto id = string_claim(payload, "jti");
    if (id.size() != 32 || id.find_first_not_of("0123456789abcdef") != std::string::npos)
        return Refusal{Fault::payload_value, "jti"};
    const auto wallet = base::id_from_text<base::WalletId>(string_claim(payload, "sub"));
    const auto key = base::id_from_text<base::KeyId>(string_claim(payload, "client_id"));
    if (!wallet || !key) return Refusal{Fault::payload_value, "sub, client_id"};
    return AccessClaims{std::move(*grant), std::move(id), *wallet, *key};
}

base::RuleResult<AccessToken> parse_access_token(std::string_view token,
                                                 const LoginContext& context) {
    if (token.size() > kLoginTokenBytesMax) return Fault::token_too_large;
    auto jws = jose::parse_jws(token, jose::Typ::access);
    if (!jws) return jws.fault();
    const auto payload = base::parse_json(jws->payload);
    if (!payload) return payload.fault();
    auto claims = read_access_payload(*payload);
    if (!claims) return claims.error();
    if (const auto valid = check_grant(claims->grant, context); !valid) return valid.error();
    return AccessToken{std::move(*jws), std::move(*claims)};
}

Json login_payload(const Grant& grant, std::string_view nonce) {
    auto payload = grant_payload(grant);
    payload.set("nonce", nonce);
    return payload;
}

Json access_payload(const AccessClaims& claims) {
    auto payload = grant_payload(claims.grant);
    payload.set("client_id", base::text(claims.key));
    payload.set("iss", claims.grant.origin);
    payload.set("jti", claims.id);
    payload.set("sub", base::text(claims.wallet));
    return payload;
}

std::string point_to_clocks(base::Time now) {
    return "the clock of the node shows " + base::utc_text(now) +
           "; if you have just signed the token, that clock or yours is wrong";
}

}  // namespace ledger
