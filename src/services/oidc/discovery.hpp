// SPDX-License-Identifier: Apache-2.0
// What a provider says about itself (OpenID Connect Discovery), and the address of a login.
#pragma once
#include <string>
#include <utility>
#include <vector>

#include "oidc/provider.hpp"
#include "oidc/vendors.hpp"

namespace oidc {

struct Metadata {
    std::string authorization_url;
    std::string token_url;
    std::string keys_url;
    std::string userinfo_url;  // may be empty
    std::vector<std::string> scopes;
    bool takes_basic = true;    // the client secret in the header Authorization
    bool takes_form = false;    // or in the body
    bool sends_issuer = false;  // with the code (RFC 9207)
    Vendor vendor = Vendor::other;
};

std::string write_discovery_url(const std::string& issuer);

/// Refuses another issuer, and endpoints without HTTPS.
Result<Metadata> read_metadata(const base::Json& document, const std::string& issuer);

std::string write_login_url(const Metadata& metadata, const Settings& settings, const Login& login);

using Parameters = std::vector<std::pair<std::string, std::string>>;
/// Writes a query, or the body of a form.
std::string write_parameters(const Parameters& parameters);

}  // namespace oidc
