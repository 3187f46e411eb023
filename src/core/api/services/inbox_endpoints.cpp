// SPDX-License-Identifier: Apache-2.0
#include "api/services/inbox_endpoints.hpp"

#include <array>

namespace api {

std::span<const Endpoint> inbox_endpoints() {
    constexpr Policy kShowsValues{
        .cost = Cost::read, .logging = Logging::private_read, .read_way = "inbox"};
    constexpr Policy kLogged{.logging = Logging::private_read};
    static constexpr std::array kRows{
        Endpoint{"GET", "/v1/inbox", ask_service<InboxRequest::count>, Access::signed_in,
                 "Counts the entries of forms that wait for the caller."},
        Endpoint{"POST", "/v1/inbox/search", ask_service<InboxRequest::search>, Access::reader,
                 "Lists or searches the entries of the inbox.", "application/json", kShowsValues},
        Endpoint{"GET", "/v1/inbox/entries/{entry}", ask_service<InboxRequest::open>,
                 Access::reader, "Returns an entry, and the mark with which the caller accepts it.",
                 "", kShowsValues},
        Endpoint{"GET", "/v1/inbox/entries/{entry}/files/{index}",
                 ask_service<InboxRequest::download>, Access::reader,
                 "Returns a file that has come with an entry.", "", kShowsValues},
        Endpoint{"POST", "/v1/inbox/reject", ask_service<InboxRequest::reject>, Access::reader,
                 "Deletes entries of the inbox.", "application/json", kLogged},
    };
    return kRows;
}

}  // namespace api
