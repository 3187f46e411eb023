// SPDX-License-Identifier: Apache-2.0
#include "node/serving/page.hpp"
#include "tests/source_tree.hpp"

#include <gtest/gtest.h>

#include <map>

namespace node {

namespace {

std::string file(const std::string& name) { return source_tree::read("web/" + name); }

std::map<std::string, std::string> headers(const api::Response& response) {
    return {response.headers.begin(), response.headers.end()};
}

}  // namespace

TEST(Page, serves_only_the_files_of_the_application) {
    EXPECT_EQ(page("index.html", "").body, file("index.html"));
    EXPECT_EQ(page("main.css", "").type, "text/css; charset=utf-8");
    EXPECT_TRUE(page("main.js", "").body.starts_with("\x1f\x8b"));
    EXPECT_EQ(page("../api.key", "").status, 404);
}

TEST(Page, forbids_the_browser_to_load_from_other_sites_and_to_run_inline_scripts) {
    auto sent = headers(page("index.html", ""));
    const auto& policy = sent["Content-Security-Policy"];
    EXPECT_TRUE(policy.starts_with("default-src 'none'; "));
    EXPECT_FALSE(policy.contains("unsafe"));
    EXPECT_TRUE(policy.contains("frame-ancestors 'none'"));
    EXPECT_EQ(sent["Referrer-Policy"], "no-referrer");
}

TEST(Page, is_not_sent_again_to_a_client_that_has_it) {
    const auto etag = headers(page("main.js", ""))["ETag"];
    EXPECT_EQ(page("main.js", etag).status, 304);
    EXPECT_EQ(page("main.js", "\"other\", W/" + etag).status, 304);
    EXPECT_EQ(page("main.js", "\"other\"").status, 200);
    EXPECT_EQ(page("main.js", etag.substr(0, etag.size() - 1) + "-gzip\"").status, 304);
    EXPECT_EQ(page("main.css", etag).status, 200);
}

}  // namespace node
