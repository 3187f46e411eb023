// SPDX-License-Identifier: Apache-2.0
#include "lang/format.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <tuple>

#include "lang/cursor.hpp"
#include "tests/source_tree.hpp"

namespace lang {

namespace {

constexpr const char* kFormatted = R"(// A register.
contract lab version 2;

collection readings owned, title "{id}" {
    key id: string(1..32);      // the comment keeps its column,
                                // also on its next line
    offset: int(-5..5) default -1;
    day?: date initial 2027-03-01;
    values: [{ nominal: decimal(3); }](1..20);
    notes: private(owner) [string];
    check (offset < 1) || offset > 2, "a // b";
    create,
        update by clerk;
}

action move(id: ref readings,
            to: int)
    by clerk {
    // Both ways.
    if (!exists(readings[id].day) &&
        to != -1.50) {
        emit("moved", { id, list: [1, -2][0], empty: {} });
    } else {
        let sum = to - 1 +
            2;
        readings[id] = readings[id] with {
            offset: sum,
            day: today + 30 days
        };
        emit("a text that leaves no room", { id,
            sum });
        // Done.
    }
}

view "Late" = readings
    where day <= today sort -day;
)";

/// The tokens and the comments, each with its line.
std::vector<std::tuple<int, int, std::string>> list_content(const std::string& source) {
    std::vector<Diagnostic> diagnostics;
    std::vector<std::tuple<int, int, std::string>> content;
    std::map<int, std::size_t> ends;
    const auto tokens = lex(source, diagnostics);
    for (std::size_t i = 0; i + 1 < tokens.size(); ++i) {
        const Token& token = tokens[i];
        // Dates and decimals are several tokens without spaces.
        if (i >= 2 && token.kind == Token::Kind::integer && tokens[i - 2].kind == token.kind &&
            (tokens[i - 1].text == "-" || tokens[i - 1].text == ".") &&
            are_adjacent(tokens[i - 2], tokens[i - 1]) && are_adjacent(tokens[i - 1], token))
            content.emplace_back(token.position.line, -2, "joined");
        content.emplace_back(token.position.line, static_cast<int>(token.kind), token.text);
        ends[token.position.line] =
            token.size + static_cast<std::size_t>(token.position.column) - 1;
    }
    for (int number = 1; number <= std::ranges::count(source, '\n') + 1; ++number) {
        auto rest = line_of(source, number).substr(ends[number]);
        rest = rest.substr(0, rest.find_last_not_of(" \t\r") + 1);
        if (rest.contains("//")) content.emplace_back(number, -1, rest.substr(rest.find("//")));
    }
    return content;
}

/// Returns false if the source has invalid tokens.
bool check_properties(const std::string& source) {
    const auto formatted = format_source(source);
    if (!formatted) return false;
    EXPECT_EQ(list_content(*formatted), list_content(source)) << source;
    EXPECT_EQ(format_source(*formatted).value_or("invalid"), *formatted) << source;
    return true;
}

}  // namespace

TEST(Format, leaves_a_formatted_source_alone) {
    EXPECT_EQ(format_source(kFormatted).value(), kFormatted);
}

TEST(Format, corrects_indentation_and_spaces) {
    EXPECT_EQ(format_source("action a ( n : int( 0 .. 9 ) ){ \r\n"
                            "\t\tif(n>- 1){c [ \"k\" ] . n=n-1;}// why\n"
                            "\n"
                            "// last\n"
                            "  }\n\n\n")
                  .value(),
              "action a(n: int(0..9)) {\n"
              "    if (n > -1) { c[\"k\"].n = n - 1; }  // why\n"
              "\n"
              "    // last\n"
              "}\n");
}

TEST(Format, refuses_a_string_without_an_end) {
    EXPECT_EQ(format_source("const A = \"a;\n").error().at(0).message,
              "this string has no closing quote");
}

TEST(Format, keeps_the_content_of_real_sources) {
    for (const char* file : {"tests/contracts/campus_version_1.jot", "tests/released/library.jot",
                             "tests/released/48123db/unusual.jot"})
        EXPECT_TRUE(check_properties(source_tree::read(file))) << file;
}

TEST(Format, keeps_random_tokens_and_is_idempotent) {
    const std::vector<std::string> pieces{
        "{",  "}",  "(",     ")",  "[",    "]",    ",",     ";",        ":",       "?",
        ".",  "..", "-",     "-",  "!",    "=",    "==",    "<",        "/",       "&&",
        "a",  "if", "check", "in", "with", "1",    "03",    "2027",     "1.50",    "2027-03-01",
        "\n", "\n", "\n",    "\t", "  ",   "\r\n", "\"ä\"", "\"// {\"", "// ä \n", " //x\n"};
    std::mt19937 random{1};
    int valid = 0;
    for (int round = 0; round < 3'000 && !HasFailure(); ++round) {
        std::string source = round % 2 == 0 ? "contract c;\n" : "";
        for (auto count = random() % 30; count > 0; --count)
            source += pieces[random() % pieces.size()] + (random() % 3 == 0 ? "" : " ");
        if (check_properties(source)) ++valid;
    }
    EXPECT_GT(valid, 1'500);
}

}  // namespace lang
