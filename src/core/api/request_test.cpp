// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "base/percent.hpp"

#include <gtest/gtest.h>

namespace api {

using base::Fault;

TEST(Request, percent_decoding_reverses_encoding_and_rejects_invalid_escapes) {
    for (const std::string text : {"", "plain", "P001/abc", "Zoë 学生", "100%"})
        EXPECT_EQ(base::percent_decode(base::percent_encode(text)).value(), text);
    for (const char* bad : {"%", "%1", "%zz", "a%2"})
        EXPECT_EQ(base::percent_decode(bad).fault(), Fault::bad_hex) << bad;
    EXPECT_EQ(split_path("/a/b%2Fc").value(), (std::vector<std::string>{"a", "b/c"}));
    EXPECT_EQ(query_value("a=1&b=%20&a=2", "b"), " ");
    EXPECT_EQ(query_value("a=1", "c"), std::nullopt);
    EXPECT_EQ(query_values("a=1&b=2&a=%2F&a", "a").value(), (std::vector<std::string>{"1", "/"}));
    EXPECT_EQ(query_values("a=1&a=%zz", "a").fault(), Fault::bad_hex);
}

}  // namespace api
