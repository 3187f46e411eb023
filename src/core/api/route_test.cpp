// SPDX-License-Identifier: Apache-2.0
#include "api/route.hpp"

#include <gtest/gtest.h>

#include "api/endpoints.hpp"
#include "api/request.hpp"

namespace api {

TEST(Route, follows_the_target_of_its_request) {
    Request request{"HEAD", "/v1/%62locks/a%2Fb", "", "", "", ""};
    EXPECT_EQ(request.route.name(), "/v1/blocks/{block}");
    EXPECT_EQ(request.route.values.at("block"), "a/b");
    request.set_target("POST", "/v1/tokens?wait=final");
    EXPECT_EQ(request.query, "wait=final");
    EXPECT_EQ(request.route.policy().subject, Subject::transaction);
    request.set_target("GET", "/v1/tokens");
    EXPECT_EQ(request.query, "");
    EXPECT_EQ(request.route.endpoint, nullptr);
}

TEST(Route, reaches_each_row) {
    for (const auto& endpoint : endpoints())
        EXPECT_EQ(find_route(endpoint.method, endpoint.path).endpoint, &endpoint) << endpoint.path;
}

TEST(Route, lists_the_methods_of_a_path) {
    EXPECT_EQ(list_methods("/v1/tables/people/P1"), "GET, HEAD, PATCH, DELETE, OPTIONS");
    EXPECT_EQ(list_methods("/v1/tokens"), "POST");
    EXPECT_EQ(list_methods("/v1/absent"), "");
    for (const auto& endpoint : endpoints())
        EXPECT_EQ(find_audience(endpoint.path), endpoint.policy.audience) << endpoint.path;
}

// Any web page could send such a POST.
// Threat: cross-site
TEST(Route, has_no_post_without_a_content_type) {
    for (const auto& endpoint : endpoints()) {
        const bool has_body = endpoint.method == "POST" || endpoint.method == "PATCH";
        EXPECT_EQ(endpoint.body_type.empty(), !has_body) << endpoint.path;
    }
}

TEST(Route, logs_each_read_of_private_values) {
    for (const auto& endpoint : endpoints()) {
        if (endpoint.path.starts_with("/v1/backup")) continue;  // its service writes the log
        EXPECT_EQ(endpoint.policy.logging == Logging::private_read,
                  endpoint.access == Access::reader)
            << endpoint.path;
    }
}

}  // namespace api
