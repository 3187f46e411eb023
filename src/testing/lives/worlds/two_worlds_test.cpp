// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <string>

#include "api/endpoints.hpp"
#include "archive/zip.hpp"
#include "base/base64url.hpp"
#include "lives/worlds/plain_answers.hpp"
#include "lives/worlds/questions.hpp"

namespace lives {

TEST(TwoWorlds, each_endpoint_has_questions) {
    for (const auto& endpoint : api::endpoints()) EXPECT_NO_THROW(find_topic(endpoint));
    auto added = api::endpoints().back();
    added.path = "/v1/added";
    EXPECT_THROW(find_topic(added), BrokenPromise);
}

TEST(TwoWorlds, a_value_in_a_streamed_archive_does_not_pass_as_a_hash) {
    const auto answer = [](char salt, const std::string& value) {
        archive::Memory bytes;
        archive::ZipWriter zip{bytes};
        zip.add_part("trail",
                     "R1\t" + base::base64url("[\"" + std::string(22, salt) + "\"," + value + ']'));
        zip.finish();
        return make_plain(R"({"bytes":")" + base::base64url(bytes.take()) + "\"}\n");
    };
    EXPECT_EQ(answer('a', "7"), answer('b', "7"));
    EXPECT_NE(answer('a', "7"), answer('a', "3"));
}

}  // namespace lives
