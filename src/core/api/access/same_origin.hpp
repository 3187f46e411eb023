// SPDX-License-Identifier: Apache-2.0
// Any web page that someone opens on the node's machine can make the browser send requests to
// 127.0.0.1.  This check keeps such pages from using the API:
// - DNS rebinding: the page's own name suddenly resolves to 127.0.0.1, and the browser lets the
//   page read the responses.  The request then has the page's name in `Host`.
// - Other requests to the node carry `Origin`, `Sec-Fetch-Site`, or both, which no page can change.
// Programs such as curl, BitTorrent clients and `jotchain` itself send neither of the two.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/request.hpp"

namespace api {

/// Returns 403 with the reason if the request came from a page that the node did not serve, or is
/// for a host that is neither a numeric address, `localhost` nor one of `names`.  Checks of health
/// may have any host.
///
/// `origins` are the values of --api-origin.  A page from there is the node's own, even if a proxy
/// has replaced `Host`.  Pages of `cors_origins` may use the plain API and published views.
std::optional<Response> refuse_foreign_page(const Request& request,
                                            const std::vector<std::string>& names,
                                            const std::vector<std::string>& origins = {},
                                            const std::vector<std::string>& cors_origins = {});

/// A PATCH can have this type instead of that of its endpoint (RFC 7396).
inline constexpr std::string_view kMergePatchType = "application/merge-patch+json";

/// Ignores the case, and parameters such as `charset`.
bool has_content_type(const Request& request, std::string_view type);

/// Returns 415 unless the request has this `Content-Type`.  A page of another site can send forms
/// and plain text without asking, but none of the types of this API.
std::optional<Response> refuse_other_type(const Request& request, std::string_view type);

}  // namespace api
