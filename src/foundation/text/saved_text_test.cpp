// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "text/input_limits.hpp"
#include "text/saved_text.hpp"

namespace text {

namespace {

using namespace std::string_literals;

std::string widen(std::u16string_view units, bool is_big_endian = false) {
    std::string bytes;
    for (const char16_t unit : units) {
        const auto low = static_cast<char>(unit);
        const auto high = static_cast<char>(unit >> 8U);
        bytes += is_big_endian ? std::string{high, low} : std::string{low, high};
    }
    return bytes;
}

std::string split_in_pieces(std::string_view bytes, std::size_t piece_bytes) {
    TokenLines lines;
    std::string result;
    for (std::size_t at = 0; at < bytes.size(); at += piece_bytes)
        result += lines.add(bytes.substr(at, piece_bytes));
    return result + lines.add({});
}

}  // namespace

TEST(SavedText, is_the_same_in_every_encoding_and_with_every_line_end) {
    for (const auto& saved :
         {"a\n\në𝄞\n"s, "\ufeff\ufeffa\r\n\r\në𝄞\r\n\x1a"s, "a\r\rë𝄞\r"s,
          widen(u"\ufeffa\r\n\r\në𝄞\r\n"), widen(u"\ufeffa\n\në𝄞\n", true), widen(u"a\n\në𝄞\n"),
          widen(u"a\n\në𝄞\n", true), widen(u"a\n\në𝄞") + '\n',
          "\xff\xfe\0\0a\0\0\0\n\0\0\0\n\0\0\0\xeb\0\0\0\x1e\xd1\x01\0\n\0\0\0"s})
        EXPECT_EQ(decode_saved_text(saved), "a\n\në𝄞\n") << testing::PrintToString(saved);
}

TEST(SavedText, stays_invalid_if_its_encoding_is_unknown_or_broken) {
    EXPECT_EQ(decode_saved_text("Zo\xeb \xc0\x80 \xe2\x80"), "Zo\xeb \xc0\x80 \xe2\x80");
    EXPECT_EQ(decode_saved_text("\xff\xfe\x34\xd8z\0z"s), "\xffz\xff");
}

TEST(SavedText, keeps_strings_and_comments_of_a_source) {
    EXPECT_EQ(decode_source("{\u00a0\"a\\\"\u00a0\":\u200b1}", Syntax::json),
              "{ \"a\\\"\u00a0\":1}");
    EXPECT_EQ(decode_source("\ta\u00a0// \"b\u00a0\r\n\u2003c", Syntax::contract),
              "\ta // \"b\u00a0\n c");
    EXPECT_EQ(
        decode_source("a\u00a0='\\'\u00a0#\u00a0'\nb=\"\"\"\n\u00a0\"\"\"\"\u00a0", Syntax::toml),
        "a ='\\' #\u00a0'\nb=\"\"\"\n\u00a0\"\"\"\" ");
    EXPECT_EQ(count_in_code("a.b = 'x.y' # .\nc = \"\".d", Syntax::toml, '.'), 2);
}

TEST(SavedText, keeps_the_columns_of_a_quoted_source) {
    EXPECT_EQ(decode_source("\n> if (a\n>   > b)\n>\n", Syntax::contract),
              "\n  if (a\n    > b)\n \n");
    EXPECT_EQ(decode_source("```json\r\n[1]\r\n```\r\n", Syntax::json), "       \n[1]\n   \n");
    EXPECT_EQ(decode_source("if (a\n> b)", Syntax::contract), "if (a\n> b)");
}

TEST(SavedText, gives_the_token_that_a_mail_contains) {
    for (const auto& saved :
         {"-a--b..c_d~"s, "\ufeff\r\n -a--b.\r\n.c_d~ \r\n\r\n"s, "> > -a-\n> > -b..c_d~\n>\n"s,
          "“\u2011a\u2014b..\u00adc\u200b_d~\u00a0”."s, "<-a--b..c_d~>\xa0"s,
          widen(u"\ufeff-a--b..\r\nc_d~\r\n")})
        EXPECT_EQ(unwrap_token(saved), "-a--b..c_d~") << testing::PrintToString(saved);
    EXPECT_EQ(unwrap_token("a+b,c"), "a+b,c");
    EXPECT_EQ(unwrap_token(" \"\". "), "");
}

TEST(SavedText, gives_the_link_that_a_page_contains) {
    EXPECT_EQ(unwrap_link("(m:?a&amp;amp;b&am\np;c&#38;d\\u0026e\\&f&gt;)."), "m:?a&b&c&d&e&f");
}

TEST(SavedText, keeps_only_the_empty_line_that_pem_needs) {
    EXPECT_EQ(
        unwrap_pem("\ufeff\n> -----BEGIN\u00a0A\r\n>\r\n> DEK-Info: x\r\n>\r\n>\r\n>  QQ\r\n"),
        "-----BEGIN A\nDEK-Info: x\n\nQQ\n");
}

TEST(SavedText, finds_the_tokens_of_a_file_in_pieces_of_any_size) {
    const std::string header = "eyJhbGciOiJSUzI1NiI";
    const auto clean = header + "x." + header + ".c\n" + header + ".e.f\n";
    std::u16string wide = u"\ufeff";
    std::string wrapped = "\ufeff";
    for (const char c : clean) {
        wide += static_cast<char16_t>(c);
        wrapped += c + "\u00a0\r\n> "s;
    }
    for (const auto& saved : {clean, wrapped, widen(wide)})
        for (const std::size_t piece_bytes : {1U, 3U, 7U, 1000U})
            EXPECT_EQ(split_in_pieces(saved, piece_bytes), clean) << piece_bytes;
    EXPECT_EQ(split_in_pieces(header + ".e.f ", 5), header + ".e.f");
}

TEST(InputLimits, name_the_size_and_the_limit) {
    EXPECT_EQ(describe_excess("a.csv", kTableLimit, (32 * kMiB) + 1),
              "a.csv is too large: it has 33554433 bytes. The limit for a table is 32 MiB. Split "
              "it into several files.");
}

}  // namespace text
