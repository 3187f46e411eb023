// SPDX-License-Identifier: Apache-2.0
#include "api/access/same_origin.hpp"

#include <algorithm>
#include <string_view>

#include "api/access/audience_headers.hpp"

namespace api {

namespace {

bool equal_ignoring_case(std::string_view a, std::string_view b) {
    const auto lower = [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    };
    return std::ranges::equal(a, b, {}, lower, lower);
}

/// `Host` without its port.
std::string_view name_of(std::string_view host) {
    if (host.starts_with('[')) return host.substr(0, std::min(host.find(']'), host.size() - 1) + 1);
    return host.substr(0, host.find(':'));
}

/// Browsers never look up such a host in the DNS: it is in brackets (IPv6), or has digits and dots
/// only (IPv4).
bool is_address(std::string_view name) {
    return (name.starts_with('[') && name.ends_with(']')) ||
           (!name.empty() && name.find_first_not_of("0123456789.") == std::string_view::npos);
}

bool is_allowed_host(std::string_view host, const std::vector<std::string>& names) {
    if (host.empty()) return true;  // HTTP/1.0 without `Host`, which no browser sends
    const auto name = name_of(host);
    return is_address(name) || equal_ignoring_case(name, "localhost") ||
           std::ranges::any_of(names, [name](const std::string& allowed) {
               return equal_ignoring_case(name, allowed);
           });
}

/// The origin is the host that the request is for.  A proxy may have removed TLS on the way.
bool is_own_origin(std::string_view origin, std::string_view host) {
    for (const std::string_view scheme : {"http://", "https://"})
        if (origin.starts_with(scheme))
            return equal_ignoring_case(origin.substr(scheme.size()), host);
    return false;
}

Response forbidden(std::string why) { return problem(403, "Forbidden", std::move(why)); }

}  // namespace

std::optional<Response> refuse_foreign_page(const Request& request,
                                            const std::vector<std::string>& names,
                                            const std::vector<std::string>& origins,
                                            const std::vector<std::string>& cors_origins) {
    const auto policy = request.route.policy();
    // A checker uses any name that leads to the node, and these answers are no secret.
    if (!policy.is_health_check && !is_allowed_host(request.host, names))
        return forbidden("This node does not answer requests for the host name " +
                         std::string{name_of(request.host)} +
                         ". Use its IP address, or start the node with --api-name and this name.");
    if (policy.is_for_any_origin || is_cors_allowed(request, cors_origins)) return std::nullopt;
    const bool is_foreign = !request.origin.empty() &&
                            !is_own_origin(request.origin, request.host) &&
                            std::ranges::count(origins, request.origin) == 0;
    if (is_foreign && request.audience() != Audience::members)
        return forbidden("This request came from a page of " + request.origin +
                         ". To allow that, start the node with --cors-origin and this address.");
    if (is_foreign)
        return forbidden("This request came from a page of " + request.origin +
                         ". Only the node's own page may use its API in a browser. Behind a proxy, "
                         "start the node with --api-origin and the address of the proxy.");
    const bool opens_page =
        request.method == "GET" && policy.is_link_target && request.fetch_mode == "navigate";
    if (request.fetch_site == "cross-site" && !opens_page)
        return forbidden("This request came from a page of another site. Only the node's own page "
                         "may use its API in a browser. To open this address, type it in.");
    return std::nullopt;
}

bool has_content_type(const Request& request, std::string_view type) {
    std::string_view given{request.content_type};
    given = given.substr(0, given.find(';'));
    while (given.ends_with(' ')) given.remove_suffix(1);
    return equal_ignoring_case(given, type);
}

std::optional<Response> refuse_other_type(const Request& request, std::string_view type) {
    if (has_content_type(request, type)) return std::nullopt;
    if (request.method == "PATCH" && has_content_type(request, kMergePatchType))
        return std::nullopt;
    if (type == kFormType && has_content_type(request, kFormWithFilesType)) return std::nullopt;
    if (type == "application/jwt" && has_content_type(request, "application/sd-jwt"))
        return std::nullopt;
    return problem(415, "Unsupported Media Type",
                   "Send this request with Content-Type: " + std::string{type});
}

}  // namespace api
