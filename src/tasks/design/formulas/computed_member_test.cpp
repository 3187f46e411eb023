// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <array>
#include <random>

#include "design/formula.hpp"
#include "lang/compiler.hpp"
#include "workbench/testing.hpp"

namespace design {

namespace {

std::string draw_stored_formula(std::mt19937& random, int depth) {
    constexpr std::array kOperands{"Count", "-Price", "Price", "-7", "0.5"};
    if (depth == 0) return kOperands.at(random() % kOperands.size());
    const auto left = draw_stored_formula(random, depth - 1);
    const auto right = draw_stored_formula(random, static_cast<int>(random() % 2));
    if (random() % 5 == 0) return fmt::format("ROUND({},{})", left, random() % 3);
    return fmt::format("({}{}{})", left, "+-*"[random() % 3], right);
}

TEST(ComputedMember, has_the_same_value_if_it_is_stored_or_derived) {
    const std::vector<FormulaTable> all{{"rows",
                                         {{.name = "day", .kind = Kind::date},
                                          {.name = "count", .kind = Kind::integer},
                                          {.name = "price", .kind = Kind::decimal}}}};
    std::mt19937 random{1};
    std::vector<std::string> formulas{"EDATE(Day,Count)", "EDATE(Day,-2)",  "EDATE(Day+1,-Count)",
                                      "Count+Day",        "Day-2027-01-01", "Day+-3",
                                      "Day+(Count+1)"};
    while (formulas.size() < 36) formulas.push_back(draw_stored_formula(random, 2));
    std::string members;
    std::string steps;
    int count = 0;
    for (const auto& formula : formulas) {
        auto member = design_formula(formula, {fmt::format("m{}", count)}, all, "rows").value();
        if (member.is_derived) continue;
        members += write_member(member) + '\n';
        member.name[0] = 'd';
        member.is_derived = true;
        members += write_member(member) + '\n';
        steps += fmt::format("expect text(rows[1].m{0}) == text(rows[1].d{0});\n", count++);
    }
    EXPECT_GT(count, 25);
    const auto source = fmt::format(R"(contract c version 1;
collection rows {{ key id: int; day: date; count: int; price: decimal(2); create;
{}}}
test "all" {{ create_row({{ id: 1, day: 2028-01-31, count: 13, price: -12.35 }}) by "ann";
{}}})",
                                    members, steps);
    const auto compiled = lang::compile(source);
    ASSERT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "formulas");
    const auto failure = workbench::run_tests(*compiled).at(0).failure;
    EXPECT_FALSE(failure) << lang::format_diagnostic(*failure, source, "formulas");
}

}  // namespace

}  // namespace design
