// SPDX-License-Identifier: Apache-2.0
#include "oidc/id_token.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "base/base64url.hpp"
#include "base/loose_json.hpp"
#include "oidc/provider_text.hpp"
#include "oidc/vendors.hpp"

namespace oidc {

namespace {

using base::loose::text_or_empty;

std::unexpected<Failure> refuse_token(const std::string& predicate) {
    return fail(Failure::Kind::refused, "The provider's ID token " + predicate);
}

std::optional<base::Json> decode_part(std::string_view part) {
    return parse_provider_json(base::base64url_decode(part).value_or(""));
}

Result<void> check_parties(const base::Json& claims, const Settings& settings) {
    const auto issuer = text_or_empty(claims, "iss");
    const bool is_old_google =
        find_vendor(settings.issuer) == Vendor::google && "https://" + issuer == settings.issuer;
    if (issuer != settings.issuer && !is_old_google)
        return refuse_token(
            fmt::format("has the issuer {}, not {}.", quote(issuer), quote(settings.issuer)));
    auto audiences = base::loose::list_texts(claims, "aud");
    if (audiences.empty()) audiences = {text_or_empty(claims, "aud")};
    if (!std::ranges::contains(audiences, settings.client_id))
        return refuse_token("has the audience " + quote(audiences.front()) + ", not this client.");
    if ((audiences.size() > 1 || claims.find("azp") != nullptr) &&
        text_or_empty(claims, "azp") != settings.client_id)
        return refuse_token("does not name this client as its authorised party (azp).");
    return {};
}

/// Entra dates `iat` five minutes back.  So only the nonce shows that a token is new.
Result<void> check_times(const base::Json& claims, std::int64_t now) {
    const auto issued = read_time(claims, "iat");
    const auto end = read_time(claims, "exp");
    if (!issued || !end) return refuse_token("lacks iat or exp.");
    const auto start = std::max(*issued, read_time(claims, "nbf").value_or(0));
    constexpr std::string_view kAdvice = "Check the clocks of the node and of the provider.";
    if (now > *end + kClockSlackSeconds)
        return refuse_token(fmt::format("expired {} seconds ago. {}", now - *end, kAdvice));
    if (now < start - kClockSlackSeconds)
        return refuse_token(fmt::format("is valid only in {} seconds. {}", start - now, kAdvice));
    return {};
}

/// The person can remove `max_age` from the address, so only `auth_time` proves a new login.
Result<void> check_fresh(const base::Json& claims, std::int64_t since) {
    const auto login = read_time(claims, "auth_time");
    if (login.value_or(0) == 0)
        return refuse_token("has no auth_time, so it cannot prove a new login. The operator can "
                            "add this claim at the provider, or you can use a key of your own.");
    // `iat` is for a provider whose clock is behind.
    if (*login < std::min(since, *read_time(claims, "iat")) - kFreshSeconds)
        return refuse_token("shows no new login. Log out at the provider, and try again.");
    return {};
}

}  // namespace

Result<IdToken> parse_id_token(std::string_view text) {
    if (text.size() > kIdTokenBytesMax) return refuse_token("has more than 64 KiB.");
    const auto dots = std::ranges::count(text, '.');
    if (dots == 4) return refuse_token("is encrypted. Let the provider only sign it.");
    if (dots != 2) return refuse_token("is missing, or is not a JWT.");
    const auto first = text.find('.');
    const auto last = text.rfind('.');
    const auto header = decode_part(text.substr(0, first));
    auto claims = decode_part(text.substr(first + 1, last - first - 1));
    auto bytes = base::base64url_decode(text.substr(last + 1));
    if (!header || !claims || !bytes) return refuse_token("is not a valid JWT.");
    auto algorithm = text_or_empty(*header, "alg");
    if (!is_accepted_algorithm(algorithm))
        return refuse_token("has the algorithm " + quote(algorithm) +
                            ". Let the provider sign it with RS256, PS256 or ES256.");
    if (header->find("crit") != nullptr) return refuse_token("needs an extension of JWS (crit).");
    return IdToken{{std::move(algorithm), text_or_empty(*header, "kid"),
                    std::string{text.substr(0, last)}, std::move(*bytes)},
                   std::move(*claims)};
}

Result<void> check_id_claims(const base::Json& claims, const Settings& settings,
                             const Expected& expected) {
    if (auto checked = check_parties(claims, settings); !checked) return checked;
    if (auto checked = check_times(claims, expected.now); !checked) return checked;
    const auto nonce = text_or_empty(claims, "nonce");
    if (nonce.empty() ? !expected.subject : nonce != expected.nonce)
        return refuse_token("does not have the nonce of this login.");
    const auto subject = text_or_empty(claims, "sub");
    if (subject.empty()) return refuse_token("has no subject.");
    if (subject != expected.subject.value_or(subject))
        return refuse_token("has another subject than at the login.");
    return expected.fresh_since ? check_fresh(claims, *expected.fresh_since) : Result<void>{};
}

std::optional<std::int64_t> read_time(const base::Json& claims, std::string_view name) {
    if (const auto* seconds = base::loose::member_or_null(claims, name).integer()) return *seconds;
    const auto text = text_or_empty(claims, name);
    double seconds = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), seconds);
    const bool is_in_range = seconds >= 0 && seconds <= static_cast<double>(base::kJsonIntegerMax);
    if (read.ec != std::errc{} || read.ptr != text.data() + text.size() || !is_in_range)
        return std::nullopt;
    return static_cast<std::int64_t>(seconds);
}

}  // namespace oidc
