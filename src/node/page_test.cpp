// SPDX-License-Identifier: Apache-2.0
#include "node/page.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <sstream>

namespace node {

using api::PageFile;

namespace {

std::string file(const std::string& name) {
    std::ifstream in{JOT_SOURCE_DIR "/web/" + name, std::ios::binary};
    std::ostringstream text;
    text << in.rdbuf();
    return text.str();
}

std::map<std::string, std::string> headers(const api::Response& response) {
    return {response.headers.begin(), response.headers.end()};
}

}  // namespace

TEST(Page, serves_the_files_of_the_source_tree) {
    for (const auto& [which, name, type] :
         {std::tuple{PageFile::html, "index.html", "text/html; charset=utf-8"},
          std::tuple{PageFile::css, "page.css", "text/css; charset=utf-8"},
          std::tuple{PageFile::js, "page.js", "text/javascript; charset=utf-8"}}) {
        const auto response = page(which, "");
        EXPECT_EQ(response.status, 200) << name;
        EXPECT_EQ(response.type, type);
        ASSERT_FALSE(response.body.empty()) << name;
        EXPECT_EQ(response.body, file(name));
    }
}

TEST(Page, forbids_the_browser_to_load_from_other_sites_and_to_run_inline_scripts) {
    auto sent = headers(page(PageFile::html, ""));
    const auto& policy = sent["Content-Security-Policy"];
    EXPECT_TRUE(policy.starts_with("default-src 'none'; "));
    EXPECT_FALSE(policy.contains("unsafe"));
    EXPECT_TRUE(policy.contains("frame-ancestors 'none'"));
    EXPECT_EQ(sent["Referrer-Policy"], "no-referrer");
}

TEST(Page, is_not_sent_again_to_a_client_that_has_it) {
    const auto etag = headers(page(PageFile::js, ""))["ETag"];
    EXPECT_EQ(page(PageFile::js, etag).status, 304);
    EXPECT_EQ(page(PageFile::js, "\"other\", W/" + etag).status, 304);
    EXPECT_EQ(page(PageFile::js, "\"other\"").status, 200);
    EXPECT_EQ(page(PageFile::css, etag).status, 200);
}

}  // namespace node
