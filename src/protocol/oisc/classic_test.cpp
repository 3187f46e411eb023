// SPDX-License-Identifier: Apache-2.0
#include "oisc/classic.hpp"

#include <gtest/gtest.h>

#include <limits>

namespace oisc {

namespace {

using Cells = std::vector<std::int64_t>;
using namespace std::string_literals;
constexpr auto kLowestWord = std::numeric_limits<std::int64_t>::min();

}  // namespace

TEST(Classic, reads_decimal_text) {
    EXPECT_EQ(read_classic("9 -1 3,\t+4\r\n# 7 of these\n5#6\n7", 64, Format::automatic),
              (Cells{9, -1, 3, 4, 5, 7}));
    EXPECT_EQ(read_classic("32767 32768 65535 -32768", 16, Format::automatic),
              (Cells{32767, -32768, -1, -32768}));
    EXPECT_EQ(read_classic("4294967295 2147483648 65535", 32, Format::text),
              (Cells{-1, std::numeric_limits<std::int32_t>::min(), 65535}));
    EXPECT_EQ(read_classic("18446744073709551615 9223372036854775808 -9223372036854775808", 64,
                           Format::text),
              (Cells{-1, kLowestWord, kLowestWord}));
}

TEST(Classic, reads_words_lowest_byte_first) {
    EXPECT_EQ(read_classic("\x01\x02\xff\xff"s, 16, Format::automatic), (Cells{0x201, -1}));
    EXPECT_EQ(read_classic("\x01\x02\xff\xff"s, 32, Format::automatic), (Cells{-65023}));
    EXPECT_EQ(read_classic("\0\0\0\0\0\0\0\x80"s, 64, Format::automatic), (Cells{kLowestWord}));
    EXPECT_EQ(read_classic("1234", 16, Format::binary), (Cells{0x3231, 0x3433}));
    EXPECT_EQ(read_classic("1234", 16, Format::automatic), (Cells{1234}));
}

TEST(Classic, reports_what_is_wrong) {
    const auto error_of = [](std::string_view bytes, int bits, Format format = Format::automatic) {
        return read_classic(bytes, bits, format).error();
    };
    EXPECT_EQ(error_of("1 2\n65536", 16), "line 2: 65536 is not a 16-bit number");
    EXPECT_EQ(error_of("-32769", 16), "line 1: -32769 is not a 16-bit number");
    EXPECT_EQ(error_of("18446744073709551616", 64),
              "line 1: 18446744073709551616 is not a 64-bit number");
    EXPECT_EQ(error_of("1 2x", 32), "line 1: 2x is not a 32-bit number");
    EXPECT_EQ(error_of("--1", 32), "line 1: --1 is not a 32-bit number");
    EXPECT_EQ(error_of("# two\n-", 32), "line 2: - is not a 32-bit number");
    EXPECT_EQ(error_of("\x01\x02\x03", 16),
              "the size of 3 bytes is not a multiple of a 16-bit word");
    EXPECT_EQ(error_of("# nothing\n", 16), "the file contains no program");
    EXPECT_EQ(error_of("", 16), "the file contains no program");
    EXPECT_EQ(error_of("1\xc2\xa0", 32, Format::text), "line 1: 1\xc2\xa0 is not a 32-bit number");
}

}  // namespace oisc
