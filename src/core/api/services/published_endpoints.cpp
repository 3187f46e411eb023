// SPDX-License-Identifier: Apache-2.0
#include "api/services/published_endpoints.hpp"

#include <array>

namespace api {

std::span<const Endpoint> published_endpoints() {
    constexpr Policy kForStrangers{.is_link_target = true, .audience = Audience::strangers};
    constexpr Policy kPrivate{.logging = Logging::private_read};
    static constexpr std::array kRows{
        Endpoint{"GET", "/published/{table}/{view}", ask_service<PublishedRequest::show>,
                 Access::outsiders, "Returns a published view as a page, CSV or JSON.", "",
                 kForStrangers},
        Endpoint{"GET", "/v1/published", ask_service<PublishedRequest::list>, Access::signed_in,
                 "Lists the views that this node can publish."},
        Endpoint{"POST", "/v1/published", ask_service<PublishedRequest::change>, Access::reader,
                 "Switches a published view on or off.", "application/json", kPrivate},
        Endpoint{"GET", "/v1/published/{table}/{view}", ask_service<PublishedRequest::preview>,
                 Access::reader, "Returns what anybody gets if this view is switched on.", "",
                 kPrivate},
    };
    return kRows;
}

}  // namespace api
