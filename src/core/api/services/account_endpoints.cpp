// SPDX-License-Identifier: Apache-2.0
#include "api/services/account_endpoints.hpp"

#include <array>

namespace api {

std::span<const Endpoint> account_endpoints() {
    static constexpr std::array kRows{
        Endpoint{"GET", "/v1/service-accounts", ask_service<AccountRequest::list>,
                 Access::signed_in, "Lists the service accounts with their API keys."},
        Endpoint{"POST", "/v1/service-accounts", ask_service<AccountRequest::create>,
                 Access::signed_in, "Creates a service account, for a manager.",
                 "application/json"},
        Endpoint{"POST", "/v1/service-accounts/{account}/remove",
                 ask_service<AccountRequest::remove>, Access::signed_in,
                 "Removes a service account with its API keys.", "application/json"},
        Endpoint{"POST", "/v1/service-accounts/{account}/confirm",
                 ask_service<AccountRequest::confirm>, Access::signed_in,
                 "Confirms the API keys of an account after a restore.", "application/json"},
        Endpoint{"POST", "/v1/service-accounts/{account}/keys",
                 ask_service<AccountRequest::add_key>, Access::signed_in,
                 "Gives a service account another API key.", "application/json"},
        Endpoint{"POST", "/v1/service-accounts/{account}/keys/{key_id}/revoke",
                 ask_service<AccountRequest::revoke_key>, Access::signed_in, "Revokes an API key.",
                 "application/json"},
    };
    return kRows;
}

}  // namespace api
