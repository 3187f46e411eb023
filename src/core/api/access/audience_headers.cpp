// SPDX-License-Identifier: Apache-2.0
#include "api/access/audience_headers.hpp"

#include <algorithm>

#include "api/access/credentials.hpp"

namespace api {

namespace {

/// Access-Control-Allow-Credentials is not among them, so a page must send a key of its own.
Headers list_cors_headers(const Request& request, const std::vector<std::string>& origins) {
    if (origins.empty() || request.audience() == Audience::members) return {};
    Headers headers;
    headers.emplace_back("Vary", "Origin");
    if (!is_cors_allowed(request, origins)) return headers;
    headers.emplace_back("Access-Control-Allow-Origin", request.origin);
    if (request.method == "OPTIONS") {
        headers.emplace_back("Access-Control-Allow-Methods", list_methods(request.path));
        headers.emplace_back(
            "Access-Control-Allow-Headers",
            "Authorization, Content-Type, Idempotency-Key, If-Match, If-None-Match");
        headers.emplace_back("Access-Control-Max-Age", "600");
    } else {
        headers.emplace_back("Access-Control-Expose-Headers",
                             "ETag, Idempotent-Replayed, Jotchain-Transaction, Jotchain-Undecided, "
                             "Location, Retry-After");
    }
    return headers;
}

/// A browser applies this policy together with the one that a page has for its content.
std::string write_frame_policy(const std::vector<std::string>& origins) {
    std::string policy = "frame-ancestors";
    for (const auto& origin : origins) policy += ' ' + origin;
    return origins.empty() ? policy + " 'none'" : policy;
}

}  // namespace

bool is_cors_allowed(const Request& request, const std::vector<std::string>& cors_origins) {
    return std::ranges::contains(cors_origins, request.origin) &&
           request.audience() != Audience::members;
}

AudienceHeaders::AudienceHeaders(const Request& request,
                                 const std::vector<std::string>& cors_origins,
                                 const std::vector<std::string>& frame_origins)
    : common_{list_cors_headers(request, cors_origins)},
      is_plain_api_{request.audience() == Audience::programs},
      may_use_basic_{may_use_basic(request)} {
    if (request.route.policy().is_for_any_origin)
        common_ = {{"Access-Control-Allow-Origin", "*"},
                   {"Content-Security-Policy", write_frame_policy({})}};
    else if (request.audience() == Audience::strangers)
        common_.emplace_back("Content-Security-Policy", write_frame_policy(frame_origins));
}

Headers AudienceHeaders::list_for(const Response& response) const {
    auto headers = common_;
    if (!is_plain_api_) return headers;
    // Spreadsheet programs ask their user for a password only after this challenge.
    if (response.status == 401 && may_use_basic_)
        headers.emplace_back("WWW-Authenticate", R"(Basic realm="jotchain API key")");
    const auto is_about_caches = [](const auto& header) { return header.first == "Cache-Control"; };
    if (std::ranges::none_of(response.headers, is_about_caches))
        headers.emplace_back("Cache-Control", "no-store");
    return headers;
}

}  // namespace api
