// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/code_difference.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace registers {

namespace {

using ShownLines = std::vector<std::string>;

std::string write_lots_source(const std::string& code) {
    return "contract lots version 1;\ntype Lot { size: int; }\ncollection lots: Lot;\n" + code;
}

ShownLines list_changed(const std::string& before, const std::string& after) {
    return compare_code(write_lots_source(before), write_lots_source(after)).lines;
}

std::string write_steps_action(const std::vector<int>& steps) {
    std::string code = "action run() {\n";
    for (const int step : steps) code += "step(" + std::to_string(step) + ");\n";
    return code + "}\n";
}

}  // namespace

TEST(CodeDifferenceTest, shows_a_changed_line_with_its_action_and_its_neighbours) {
    const auto write = [](const std::string& condition) {
        return "action split(id: string) {\n  a();\n  b();\n  c();\n  d();\n  require(" +
               condition + ", \"no\");\n}\naction other() { e(); }";
    };
    EXPECT_EQ(list_changed(write("mine"), write("mine || organisation == \"trader\"")),
              (ShownLines{" action split(id: string) {", " …", "   c();", "   d();",
                          "-  require(mine, \"no\");",
                          "+  require(mine || organisation == \"trader\", \"no\");", " }"}));
}

TEST(CodeDifferenceTest, shows_functions_and_constants_also_if_they_are_new_or_gone) {
    EXPECT_EQ(
        list_changed("const LIMIT = 5;\nfunction old(): int { return 1; }",
                     "const LIMIT = 500;\nfunction added(): int { return 2; }"),
        (ShownLines{"-const LIMIT = 5;", "+const LIMIT = 500;",
                    "+function added(): int { return 2; }", "-function old(): int { return 1; }"}));
}

TEST(CodeDifferenceTest, shows_a_view_only_if_it_has_changed) {
    EXPECT_EQ(list_changed("view \"Big\" = lots where size > 9;\nview \"Old\" = lots;",
                           "view \"Big\" = lots where size > 5;\nview \"New\" = lots;"),
              (ShownLines{"-view \"Big\" = lots where size > 9;",
                          "+view \"Big\" = lots where size > 5;"}));
}

TEST(CodeDifferenceTest, ignores_comments_indentation_order_and_tables) {
    EXPECT_EQ(list_changed("const A = 1;\naction run() {\n  go();\n}",
                           "type Extra { n: int; }\n// New.\naction run() {\n\n\tgo(); // now\n}\n"
                           "const A = 1;"),
              ShownLines{});
}

TEST(CodeDifferenceTest, spaces_and_line_breaks_in_a_text_hide_nothing) {
    EXPECT_EQ(list_changed("", "const A =" + std::string(500, ' ') + R"("x\n y";)"),
              ShownLines{R"(+const A = "x\n y";)"});
}

TEST(CodeDifferenceTest, says_when_it_leaves_out_changes) {
    const auto difference =
        compare_code(write_lots_source(write_steps_action(std::vector(2'000, 1))),
                     write_lots_source(write_steps_action(std::vector(2'000, 2))));
    EXPECT_TRUE(difference.is_cut);
    EXPECT_LT(difference.lines.size(), 4'000U);
}

TEST(CodeDifferenceTest, the_marked_lines_turn_one_version_into_the_other) {
    std::mt19937 chance{7};
    for (int round = 0; round < 200; ++round) {
        std::array<std::vector<int>, 2> versions;
        for (auto& steps : versions)
            std::generate_n(std::back_inserter(steps), chance() % 12, [&] { return chance() % 4; });
        const auto lines =
            list_changed(write_steps_action(versions[0]), write_steps_action(versions[1]));
        EXPECT_EQ(lines.empty(), versions[0] == versions[1]);
        for (int step = 0; step < 4; ++step) {
            const auto text = "step(" + std::to_string(step) + ");";
            EXPECT_EQ(std::ranges::count(versions[1], step) - std::ranges::count(versions[0], step),
                      std::ranges::count(lines, '+' + text) -
                          std::ranges::count(lines, '-' + text));
        }
    }
}

}  // namespace registers
