// SPDX-License-Identifier: Apache-2.0
#include "ledger/tokens/link_token.hpp"

#include <utility>

#include "base/base64url.hpp"
#include "base/json.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

base::RuleResult<LinkToken> parse_link_token(std::string_view token, const base::NetworkId& network,
                                             const base::Hash& tls_key) {
    if (token.size() > kLinkTokenBytesMax) return Fault::token_too_large;
    auto jws = jose::parse_jws(token, jose::Typ::link);
    if (!jws) return jws.fault();
    const auto payload = base::parse_json(jws->payload);
    if (!payload) return payload.fault();
    if (!base::has_members(*payload, {"aud", "exp", "iat", "link"})) return Fault::payload_members;
    const auto* iat = payload->find("iat")->integer();
    const auto* exp = payload->find("exp")->integer();
    if (iat == nullptr || exp == nullptr || *iat < 0 || *exp < 0)
        return Refusal{Fault::payload_value, "iat, exp"};
    if (*payload->find("link") != Json{base::base64url(base::view(tls_key))})
        return Refusal{Fault::payload_value, "the link token was made for another TLS key"};
    if (*payload->find("aud") != Json{network.hex()}) return Fault::wrong_network;
    if (*exp < *iat || *exp - *iat > kLinkLifetimeMax) return Fault::lifetime_too_long;
    return LinkToken{std::move(*jws), {*iat}, {*exp}};
}

std::string link_payload(const base::NetworkId& network, const base::Hash& tls_key, base::Time iat,
                         base::Time exp) {
    return base::write_json(Json::object({{"aud", network.hex()},
                                          {"exp", exp.seconds},
                                          {"iat", iat.seconds},
                                          {"link", base::base64url(base::view(tls_key))}}));
}

}  // namespace ledger
