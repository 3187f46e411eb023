// SPDX-License-Identifier: Apache-2.0
#include "api/access/same_origin.hpp"

#include <gtest/gtest.h>

#include "base/json.hpp"

namespace api {

namespace {

/// The status of the refusal; 0 if there is none.
int refusal(const std::string& host, const std::string& origin = {}, const std::string& site = {},
            const std::string& mode = {}, const std::string& path = "/v1/status",
            const std::string& method = "GET") {
    Request request{method, path, "", "", "127.0.0.1", host, true};
    request.origin = origin;
    request.fetch_site = site;
    request.fetch_mode = mode;
    const auto response = refuse_foreign_page(request, {"registry.example"});
    return response ? response->status : 0;
}

}  // namespace

TEST(SameOrigin, accepts_only_ip_addresses_localhost_and_configured_host_names) {
    for (const char* host :
         {"127.0.0.1:8001", "127.0.0.1", "192.0.2.7:80", "[::1]:8001", "[::1]", "localhost:8001",
          "LocalHost", "registry.example:8001", "Registry.Example", ""})
        EXPECT_EQ(refusal(host), 0) << host;
    for (const char* host :
         {"evil.example:8001", "127.0.0.1.evil.example", "localhost.evil.example", "notlocalhost",
          "a.registry.example", "registry.example@evil.example", "evil.example:127.0.0.1", "[::1",
          "::1", ":8001", "1.2.3.x"})
        EXPECT_EQ(refusal(host), 403) << host;
}

TEST(SameOrigin, refuses_requests_from_pages_of_another_origin) {
    const std::string host = "127.0.0.1:8001";
    EXPECT_EQ(refusal(host, "http://127.0.0.1:8001", "same-origin", "cors"), 0);
    EXPECT_EQ(refusal("registry.example", "https://registry.example"), 0);
    for (const char* origin : {"http://evil.example", "http://127.0.0.1:3000", "null",
                               "http://127.0.0.1", "file://", "http://127.0.0.1:8001.evil.example"})
        EXPECT_EQ(refusal(host, origin), 403) << origin;
    EXPECT_EQ(refusal(host, "", "cross-site", "no-cors"), 403);
    EXPECT_EQ(refusal(host, "", "cross-site", "cors", "/"), 403);
}

TEST(SameOrigin, refuses_headers_that_are_not_utf8_with_a_valid_document) {
    Request request{"GET", "/v1/status", "", "", "127.0.0.1", "\xff", true};
    const auto host = refuse_foreign_page(request, {});
    ASSERT_TRUE(host.has_value());
    EXPECT_TRUE(base::parse_json(host->body).has_value()) << host->body;
    request.host = "127.0.0.1";
    request.origin = "\xff";
    const auto origin = refuse_foreign_page(request, {});
    ASSERT_TRUE(origin.has_value());
    EXPECT_TRUE(base::parse_json(origin->body).has_value()) << origin->body;
}

TEST(SameOrigin, lets_links_of_other_sites_open_only_the_page) {
    const std::string host = "127.0.0.1:8001";
    EXPECT_EQ(refusal(host, "", "cross-site", "navigate", "/"), 0);
    EXPECT_EQ(refusal(host, "", "cross-site", "navigate", "/v1/status"), 403);
    EXPECT_EQ(refusal(host, "", "cross-site", "navigate", "/", "POST"), 403);
    EXPECT_EQ(refusal("evil.example", "", "cross-site", "navigate", "/"), 403);
    EXPECT_EQ(refusal(host, "", "none", "navigate", "/v1/status"), 0);  // typed in by the user
}

// Threat: cross-site
TEST(SameOrigin, cors_opens_only_the_plain_api_and_published_views_to_listed_origins) {
    const auto is_served = [](const char* path, const std::vector<std::string>& cors_origins) {
        Request request{"GET", path, "", "", "127.0.0.1", "localhost"};
        request.origin = "https://shop.example";
        request.fetch_site = "cross-site";
        return !refuse_foreign_page(request, {}, {}, cors_origins).has_value();
    };
    for (const char* path : {"/v1/tables/people", "/published/people/all"}) {
        EXPECT_TRUE(is_served(path, {"https://shop.example"}));
        EXPECT_FALSE(is_served(path, {"https://shop.example:8443", "http://shop.example"}));
        EXPECT_FALSE(is_served(path, {}));
    }
    for (const char* path : {"/v1/login/challenge", "/v1/private/people", "/v1/published"})
        EXPECT_FALSE(is_served(path, {"https://shop.example"}));
}

}  // namespace api
