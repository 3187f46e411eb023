// SPDX-License-Identifier: Apache-2.0
#include "text/local_formats.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace text {

TEST(LocalFormats, follow_the_locale_and_keep_all_digits) {
    const LocalFormats german{"de"};
    EXPECT_EQ(german.write_date(31), "01.02.1970");
    EXPECT_EQ(german.write_date(-171'664), "01.01.1500");
    EXPECT_EQ(german.write_decimal("-1234567890123456.70"), "-1.234.567.890.123.456,70");
    EXPECT_EQ(german.write_list({"A", "B", "C"}), "A, B und C");
    EXPECT_EQ(german.write_list({}), "");
}

TEST(LocalFormats, name_the_zone_of_a_time) {
    const LocalFormats english{"en_GB"};
    const auto india = find_icu_zone("+05:30");
    EXPECT_THAT(english.write_time(0, india), testing::EndsWith("05:30 GMT+5:30"));
    EXPECT_THAT(english.write_time(7, india), testing::EndsWith("05:30:07 GMT+5:30"));
    EXPECT_THAT(english.write_time(0, {}), testing::HasSubstr("00:00 GMT"));
}

}  // namespace text
