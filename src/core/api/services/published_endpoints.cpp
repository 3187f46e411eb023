// SPDX-License-Identifier: Apache-2.0
#include "api/services/published_endpoints.hpp"

#include <array>

namespace api {

std::span<const Endpoint> published_endpoints() {
    constexpr Policy kForStrangers{.is_link_target = true, .audience = Audience::strangers};
    constexpr Policy kTakesAnswers{
        .body = {kFormBodyBytesMax, "A form takes at most three files of 10 MB."},
        .is_link_target = true,
        .audience = Audience::strangers};
    constexpr Policy kPrivate{.logging = Logging::private_read};
    static constexpr std::array kRows{
        Endpoint{"GET", "/published/{table}/{view}", ask_service<PublishedRequest::show>,
                 Access::outsiders, "Returns a published view as a page, CSV or JSON, or a form.",
                 "", kForStrangers},
        Endpoint{"GET", "/published/{table}/{view}/{picture}",
                 ask_service<PublishedRequest::picture>, Access::outsiders,
                 "Returns a picture of a published view.", "", kForStrangers},
        Endpoint{"POST", "/published/{table}/{view}", ask_service<PublishedRequest::submit>,
                 Access::outsiders, "Puts the answers to a form into the inbox.", kFormType,
                 kTakesAnswers},
        Endpoint{"GET", "/v1/published", ask_service<PublishedRequest::list>, Access::signed_in,
                 "Lists the views and forms that this node can publish."},
        Endpoint{"POST", "/v1/published", ask_service<PublishedRequest::change>, Access::reader,
                 "Switches a published view or a form on or off.", "application/json", kPrivate},
        Endpoint{"GET", "/v1/published/{table}/{view}", ask_service<PublishedRequest::preview>,
                 Access::reader, "Returns what anybody gets if this view or form is switched on.",
                 "", kPrivate},
    };
    return kRows;
}

}  // namespace api
