// SPDX-License-Identifier: Apache-2.0
#include "api/services/plain_endpoints.hpp"

#include <array>

namespace api {

std::span<const Endpoint> plain_endpoints() {
    constexpr Policy kLists{.logging = Logging::private_read, .audience = Audience::programs};
    constexpr Policy kRecord{.logging = Logging::private_read,
                             .read_way = "record",
                             .audience = Audience::programs,
                             .takes_account_key = true};
    static constexpr std::array kRows{
        Endpoint{"GET", "/v1/tables", ask_service<PlainRequest::tables>, Access::reader,
                 "Lists the tables.", "", kLists},
        Endpoint{"GET", "/v1/tables/openapi.json", ask_service<PlainRequest::openapi>,
                 Access::reader, "Describes the tables of this register in OpenAPI.", "", kLists},
        Endpoint{"GET", "/v1/tables/{table}", ask_service<PlainRequest::list>, Access::reader,
                 "Lists flat records as JSON or CSV.", "", kLists},
        Endpoint{"GET", "/v1/tables/{table}/{key}", ask_service<PlainRequest::read>, Access::reader,
                 "Returns a flat record.", "", kRecord},
        Endpoint{"POST", "/v1/tables/{table}", ask_service<PlainRequest::create>, Access::reader,
                 "Creates a record.", "application/json", kRecord},
        Endpoint{"PATCH", "/v1/tables/{table}/{key}", ask_service<PlainRequest::update>,
                 Access::reader, "Changes the given columns of a record.", "application/json",
                 kRecord},
        Endpoint{"DELETE", "/v1/tables/{table}/{key}", ask_service<PlainRequest::remove>,
                 Access::reader, "Deletes a record.", "", kRecord},
        Endpoint{"POST", "/v1/actions/{name}", ask_service<PlainRequest::action>, Access::reader,
                 "Runs an action.", "application/json", kRecord},
    };
    return kRows;
}

}  // namespace api
