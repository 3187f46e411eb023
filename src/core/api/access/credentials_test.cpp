// SPDX-License-Identifier: Apache-2.0
#include "api/access/credentials.hpp"

#include <gtest/gtest.h>

#include "base/base64.hpp"

namespace api {

TEST(Credentials, only_an_api_key_counts_as_the_password_of_basic) {
    Request request{"GET", "/v1/tables", "access_token=jotkey_a&key=jotkey_a", "", "", ""};
    EXPECT_EQ(find_bearer(request), std::nullopt);
    for (const char* pair : {"excel:jotkey_a", ":jotkey_a"}) {
        request.authorization = "BASIC " + base::base64(pair);
        EXPECT_EQ(find_bearer(request), "jotkey_a") << pair;
    }
    for (const char* pair : {"proxy:password", "jotkey_a:", "jotkey_a", ""}) {
        request.authorization = "Basic " + base::base64(pair);
        EXPECT_EQ(find_bearer(request), std::nullopt) << pair;
    }
    request.authorization = "Basic a:jotkey_a";
    EXPECT_EQ(find_bearer(request), std::nullopt);
}

// Threat: cached-api-key
TEST(Credentials, a_password_that_a_browser_has_kept_proves_nothing) {
    for (const auto header : {&Request::origin, &Request::fetch_site}) {
        Request request{"POST", "/v1/tables/people", "", "", "", ""};
        request.*header = "anything";
        request.authorization = "Basic " + base::base64(":jotkey_a");
        EXPECT_EQ(find_bearer(request), std::nullopt);
        request.authorization = "Bearer jotkey_a";
        EXPECT_EQ(find_bearer(request), "jotkey_a");
    }
}

}  // namespace api
