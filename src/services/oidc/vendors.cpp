// SPDX-License-Identifier: Apache-2.0
#include "oidc/vendors.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace oidc {

namespace {

constexpr std::array<std::string_view, 6> kEntraHosts{
    "login.microsoftonline.com", "login.microsoftonline.us", "login.partner.microsoftonline.cn",
    "login.microsoft.com",       "login.windows.net",        "sts.windows.net"};
/// All personal accounts of Microsoft belong to this tenant.
constexpr std::string_view kConsumersTenant = "9188040d-6c67-4c5b-b112-36a304b66dad";

std::string_view skip_scheme(std::string_view url) {
    const auto end = url.find("://");
    return end == std::string_view::npos ? url : url.substr(end + 3);
}

bool is_tenant_id(std::string_view text) {
    return text.size() == kConsumersTenant.size() &&
           text.find_first_not_of("0123456789abcdef-") == std::string_view::npos;
}

}  // namespace

Vendor find_vendor(std::string_view issuer) {
    const auto rest = skip_scheme(issuer);
    std::string host{rest.substr(0, rest.find_first_of(":/"))};
    for (char& c : host) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    if (host == "accounts.google.com") return Vendor::google;
    return std::ranges::contains(kEntraHosts, host) ? Vendor::entra : Vendor::other;
}

std::optional<std::string> find_entra_mistake(std::string_view issuer) {
    auto path = skip_scheme(issuer);
    path.remove_prefix(std::min(path.find('/'), path.size() - 1) + 1);
    const auto tenant = path.substr(0, path.find('/'));
    const std::string advice = " Use https://login.microsoftonline.com/TENANT/v2.0, with the "
                               "directory (tenant) ID from the overview of the application.";
    if (!is_tenant_id(tenant) || tenant == kConsumersTenant)
        return " must name your own tenant by its ID, or other people's accounts could sign in." +
               advice;
    if (path.substr(tenant.size()) != "/v2.0") return " is not Entra's version 2." + advice;
    return std::nullopt;
}

}  // namespace oidc
