// SPDX-License-Identifier: Apache-2.0
#include "oidc/discovery.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <string_view>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "oidc/id_token.hpp"
#include "oidc/provider_text.hpp"

namespace oidc {

namespace {

bool is_listed(const std::vector<std::string>& list, std::string_view wanted) {
    return std::ranges::contains(list, wanted);
}

/// Some providers refuse a scope that they do not know.
std::string choose_scope(const Metadata& metadata, const Settings& settings) {
    if (!settings.scope.empty()) return settings.scope;
    // Google states `hd` only with the address.
    const bool uses_mail = settings.name_claim == "email" ||
                           settings.required_claims.contains("hd") ||
                           settings.required_claims.contains("email") ||
                           settings.required_claims.contains("email_verified");
    std::string scope = "openid";
    if (metadata.scopes.empty() || is_listed(metadata.scopes, "profile")) scope += " profile";
    if (uses_mail) scope += " email";
    if (!settings.roles_by_group.empty() && is_listed(metadata.scopes, "groups"))
        scope += " groups";
    if (is_listed(metadata.scopes, "offline_access")) scope += " offline_access";
    return scope;
}

/// The standard gives a refresh token only with `consent`.  Entra gives it without, and `consent`
/// would stop people who may not consent for themselves.  Google has no `login`.
std::string choose_prompt(Vendor vendor, bool is_fresh, bool is_offline) {
    switch (vendor) {
        case Vendor::google: return is_fresh ? "select_account consent" : "consent";
        case Vendor::entra: return is_fresh ? "login" : "";
        case Vendor::other: break;
    }
    if (is_offline) return is_fresh ? "login consent" : "consent";
    return is_fresh ? "login" : "";
}

}  // namespace

std::string write_discovery_url(const std::string& issuer) {
    return issuer + (issuer.ends_with('/') ? "" : "/") + ".well-known/openid-configuration";
}

Result<Metadata> read_metadata(const base::Json& document, const std::string& issuer) {
    using base::loose::text_or_empty;
    if (const auto stated = text_or_empty(document, "issuer"); stated != issuer)
        return fail(Failure::Kind::misconfigured,
                    fmt::format("The provider calls itself {}, but sign_on_issuer is {}. {}",
                                quote(stated), quote(issuer),
                                stated.contains("{tenantid}")
                                    ? "Use the issuer of your own tenant."
                                    : "The two must be exactly the same."));
    Metadata metadata;
    for (const auto& [name, url] :
         {std::pair{"authorization_endpoint", &metadata.authorization_url},
          std::pair{"token_endpoint", &metadata.token_url},
          std::pair{"jwks_uri", &metadata.keys_url},
          std::pair{"userinfo_endpoint", &metadata.userinfo_url}}) {
        *url = text_or_empty(document, name);
        if (url->empty() && url == &metadata.userinfo_url) continue;
        // Only a provider on loopback may send the node to a server on loopback without TLS.
        if (!is_secure_url(*url) || !(url->starts_with("https://") || issuer.starts_with("http:")))
            return fail(Failure::Kind::misconfigured,
                        fmt::format("The provider's {} is {}, but must be an https:// address.",
                                    name, quote(*url)));
    }
    // The UserInfo of AD FS has only `sub`, and refuses the access token of an application.
    if (document.find("access_token_issuer") != nullptr || issuer.ends_with("/adfs"))
        metadata.userinfo_url.clear();
    metadata.scopes = base::loose::list_texts(document, "scopes_supported");
    const auto methods = base::loose::list_texts(document, "token_endpoint_auth_methods_supported");
    metadata.takes_form = is_listed(methods, "client_secret_post");
    metadata.takes_basic = is_listed(methods, "client_secret_basic") || !metadata.takes_form;
    metadata.sends_issuer =
        base::loose::member_or_null(document, "authorization_response_iss_parameter_supported") ==
        base::Json{true};
    // Entra also runs under the domains of its customers.
    metadata.vendor =
        document.find("cloud_instance_name") != nullptr ? Vendor::entra : find_vendor(issuer);
    return metadata;
}

std::string write_login_url(const Metadata& metadata, const Settings& settings,
                            const Login& login) {
    const auto scope = choose_scope(metadata, settings);
    const bool is_fresh = login.fresh_since.has_value();
    Parameters query{{"response_type", "code"},
                     {"client_id", settings.client_id},
                     {"redirect_uri", login.return_url},
                     {"scope", scope},
                     {"state", login.state},
                     {"nonce", login.nonce},
                     {"code_challenge", base::base64url(base::view(base::sha256(login.verifier)))},
                     {"code_challenge_method", "S256"}};
    if (auto prompt = choose_prompt(metadata.vendor, is_fresh, scope.contains("offline_access"));
        !prompt.empty())
        query.emplace_back("prompt", std::move(prompt));
    if (is_fresh) query.emplace_back("max_age", std::to_string(kFreshSeconds));
    if (metadata.vendor == Vendor::google) {
        query.emplace_back("access_type", "offline");
        if (is_fresh)
            query.emplace_back("claims", R"({"id_token":{"auth_time":{"essential":true}}})");
    }
    const auto& url = metadata.authorization_url;
    return url + (url.contains('?') ? '&' : '?') + write_parameters(query);
}

std::string write_parameters(const Parameters& parameters) {
    std::string text;
    for (const auto& [name, value] : parameters)
        text += (text.empty() ? "" : "&") + name + '=' + base::percent_encode(value);
    return text;
}

}  // namespace oidc
