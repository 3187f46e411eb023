// SPDX-License-Identifier: Apache-2.0
#include "api/services/check_endpoints.hpp"

#include <array>

namespace api {

namespace {

/// The page names its files relative to itself.
Outcome add_slash(const NodeRequest&) {
    return Response{308, "text/plain", "", {{"Location", "check/"}}};
}

}  // namespace

std::span<const Endpoint> check_endpoints() {
    constexpr Policy kForAnybody{.audience = Audience::strangers, .is_for_any_origin = true};
    static constexpr std::array kRows{
        Endpoint{"GET", "/check", add_slash, Access::outsiders, "Leads to the check page.", "",
                 kForAnybody},
        Endpoint{"GET", "/check/{file}", ask_service<CheckRequest::file>, Access::outsiders,
                 "Returns the check page for certificates, or a file of its site.", "",
                 kForAnybody},
        Endpoint{"GET", "/.well-known/jwt-vc-issuer/check", ask_service<CheckRequest::issuer_keys>,
                 Access::outsiders, "Returns the keys that sign the certificates of that site.", "",
                 kForAnybody},
        Endpoint{"GET", "/v1/check-page", ask_service<CheckRequest::describe>, Access::signed_in,
                 "Says whether this node serves the check page, and what issuers must do."},
        Endpoint{"POST",
                 "/v1/check-page",
                 ask_service<CheckRequest::change>,
                 Access::reader,
                 "Switches the check page on or off.",
                 "application/json",
                 {.logging = Logging::private_read}},
    };
    return kRows;
}

}  // namespace api
