// SPDX-License-Identifier: Apache-2.0
#include "api/access/credentials.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "base/base64.hpp"

namespace api {

namespace {

std::string in_lower_case(std::string_view text) {
    std::string lower{text};
    for (char& c : lower)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return lower;
}

bool consists_of(std::string_view text, std::string_view characters) {
    return !text.empty() && text.find_first_not_of(characters) == std::string_view::npos;
}

bool is_host_of_origin(std::string_view host) {
    if (host.starts_with('[') && host.ends_with(']'))
        return consists_of(host.substr(1, host.size() - 2), "0123456789abcdef:.");
    return consists_of(host, "abcdefghijklmnopqrstuvwxyz0123456789.-_");
}

/// `scheme` is in lower case, and ends with a space.
std::optional<std::string> read_scheme(std::string_view header, std::string_view scheme) {
    if (in_lower_case(header.substr(0, scheme.size())) != scheme) return std::nullopt;
    return std::string{header.substr(scheme.size())};
}

}  // namespace

std::optional<std::string> find_bearer(const Request& request) {
    if (auto bearer = read_scheme(request.authorization, "bearer ")) return bearer;
    const auto basic = read_scheme(request.authorization, "basic ");
    if (!basic || !may_use_basic(request)) return std::nullopt;
    const auto pair = base::base64_decode(*basic).value_or("");
    const auto colon = pair.find(':');
    if (colon == std::string::npos) return std::nullopt;
    auto password = pair.substr(colon + 1);
    if (!password.starts_with(kAccountKeyPrefix)) return std::nullopt;
    return password;
}

/// Sec-Fetch-Mode does not show a browser, because Node.js sends it too.
bool may_use_basic(const Request& request) {
    return request.origin.empty() && request.fetch_site.empty();
}

bool is_same_secret(std::string_view given, std::string_view secret) {
    return !secret.empty() && base::sha256(given) == base::sha256(secret);
}

bool has_scope(const Caller& caller, std::string_view scope) {
    return std::ranges::count(caller.scopes, scope) > 0;
}

Response unauthorized(std::string detail) {
    auto response = problem(401, "Unauthorized", std::move(detail));
    response.headers.emplace_back("WWW-Authenticate", R"(Bearer realm="jotchain")");
    return response;
}

Response refuse_caller(const Caller& caller, std::string detail) {
    if (caller.has_api_key || caller.wallet) return problem(403, "Forbidden", std::move(detail));
    return unauthorized(std::move(detail));
}

std::optional<Response> refuse_without_scope(const Caller& caller, const std::string& scope) {
    if (has_scope(caller, scope)) return std::nullopt;
    return refuse_caller(caller, "This request needs an access token with the scope `" + scope +
                                     "`. See `jotchain login --help`.");
}

bool Origin::is_loopback() const {
    const bool is_ipv4 = consists_of(host, "0123456789.") && std::ranges::count(host, '.') == 3;
    return host == "[::1]" || (is_ipv4 && host.starts_with("127."));
}

std::optional<Origin> parse_origin(std::string_view url) {
    constexpr std::size_t kBytesMax = 280;  // a host name has at most 253
    if (url.ends_with('/')) url.remove_suffix(1);
    const auto text = in_lower_case(url);
    const bool tls = text.starts_with("https://");
    const std::string scheme = tls ? "https://" : "http://";
    if (!text.starts_with(scheme) || text.size() > kBytesMax) return std::nullopt;
    auto host = text.substr(scheme.size());
    const std::uint16_t default_port = tls ? 443 : 80;
    auto port = default_port;
    if (const auto colon = host.rfind(':'); colon != std::string::npos && !host.ends_with(']')) {
        const char* end = host.data() + host.size();
        const auto read = std::from_chars(host.data() + colon + 1, end, port);
        if (read.ec != std::errc{} || read.ptr != end) return std::nullopt;
        host.resize(colon);
    }
    if (!is_host_of_origin(host)) return std::nullopt;
    return Origin{scheme + host + (port == default_port ? "" : ':' + std::to_string(port)), host};
}

}  // namespace api
