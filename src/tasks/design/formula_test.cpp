// SPDX-License-Identifier: Apache-2.0
#include "design/formula.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <random>

#include "contract/formats.hpp"
#include "design/cell_formulas.hpp"
#include "design/proposal.hpp"
#include "lang/compiler.hpp"
#include "sheets/sheet_fixture.hpp"
#include "workbench/testing.hpp"

namespace design {

namespace {

using testing::HasSubstr;
using testing::Not;

const std::vector<std::string> kFormulaHeaders{"Day", "Count", "Price"};
const std::vector<Member> kFormulaMembers{{.name = "day", .kind = Kind::date},
                                          {.name = "count", .kind = Kind::integer},
                                          {.name = "price", .kind = Kind::decimal}};

std::string translate_formula(const std::string& text) {
    auto formula = parse_cell_formula({2, text}, kFormulaHeaders);
    if (!formula) return "not simple";
    round_quotients(*formula, 2);
    return write_formula(*formula, kFormulaMembers).value_or(WrittenFormula{"wrong types"}).source;
}

TEST(Formula, of_a_workbook_becomes_a_source) {
    for (const auto& [text, source] : std::vector<std::pair<std::string, std::string>>{
             {"A2+365", "day + 365 days"},
             {"of:=EDATE([.A2];[.B2]*12)", "day + (count * 12) months"},
             {R"(IF(A2="","",$A2-B2))", "day - count"},
             {"ROUND(T[[#This Row],[Price]] * (1+19%), 2)", "round(price * (1 + 0.19), 2)"},
             {"B2-(C2-1)", "count - (price - 1)"},
             {"-B2/3", "round(round(0 - count, 9) / 3, 2)"},
             {"A2*2", "wrong types"},
             {"A2+C2", "wrong types"}})
        EXPECT_EQ(translate_formula(text), source);
    for (const auto& text :
         std::vector<std::string>{"", "1+1", "A3", "A20", "A$2", "D2", "Other!A2", "TODAY()-A2",
                                  "SUM(B2:C2)", "B2^2", "ROUND(C2,B2)", "ROUND(C2,-1)", "(B2",
                                  R"(IF(A2="","",B2))", "B2+1.2.3", std::string(999, '(')})
        EXPECT_EQ(translate_formula(text), "not simple") << text;
}

std::string draw_formula(std::mt19937& random, int depth) {
    constexpr std::array kOperands{"B2", "C2", "7", "0.5"};
    if (depth == 0) return kOperands.at(random() % kOperands.size());
    const auto left = draw_formula(random, depth - 1);
    const auto right = draw_formula(random, static_cast<int>(random() % 2));
    if (random() % 5 == 0) return fmt::format("ROUND({},{})", left, random() % 3);
    return fmt::format("({}{}{})", left, "+-*/"[random() % 4], right);
}

TEST(Formula, is_evaluated_as_its_contract_computes_it) {
    std::mt19937 random{1};
    const std::vector<std::optional<Quantity>> row{
        Quantity{*contract::parse_date("2028-01-31"), 0, true}, Quantity{13}, Quantity{-1235, 2}};
    std::vector<std::string> texts{"EDATE(A2,B2)", "EDATE(A2,1)", "EDATE(A2+1,-B2)", "B2+A2"};
    while (texts.size() < 40) texts.push_back(draw_formula(random, 2));
    std::string members;
    std::string expected;
    int count = 0;
    for (const auto& text : texts) {
        auto formula = parse_cell_formula({2, text}, kFormulaHeaders);
        if (!formula) continue;
        round_quotients(*formula, 2);
        const auto written = write_formula(*formula, kFormulaMembers);
        const auto value = evaluate(*formula, row);
        if (!written || !value) continue;
        members += fmt::format("m{} = {};\n", ++count, written->source);
        expected +=
            fmt::format("expect text(rows[1].m{}) == \"{}\";\n", count,
                        value->is_date ? *contract::write_date(value->units)
                                       : contract::write_decimal(value->units, value->decimals)
                                             .value_or(std::to_string(value->units)));
    }
    EXPECT_GT(count, 25);
    const auto source = fmt::format(R"(contract c version 1;
collection rows {{ key id: int; day: date; count: int; price: decimal(2); create;
{}}}
test "all" {{ create_row({{ id: 1, day: 2028-01-31, count: 13, price: -12.35 }}) by "ann";
{}}})",
                                    members, expected);
    const auto compiled = lang::compile(source);
    ASSERT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "formulas");
    const auto failure = workbench::run_tests(*compiled).at(0).failure;
    EXPECT_FALSE(failure) << lang::format_diagnostic(*failure, source, "formulas");
}

/// The third column has the formula and these results, which are days since 1900.
std::string make_proofs(const std::string& formula, int first, int second) {
    const auto text = [](const char* cell) {
        return fmt::format("<c t='inlineStr'><is><t>{}</t></is></c>", cell);
    };
    return sheets::make_xlsx(
        {.sheets = {fmt::format(
             "<sheetData><row>{}{}{}</row>"
             "<row>{}<c s='1'><v>46418</v></c><c s='1'><f t='shared'>{}</f><v>{}</v></c></row>"
             "<row>{}<c s='1'><v>46419</v></c><c s='1'><f t='shared'/><v>{}</v></c></row>"
             "</sheetData>",
             text("Who"), text("Day"), text("Until"), text("Ann"), formula, first, text("Ann"),
             second)},
         .styles = "<cellXfs><xf numFmtId='0'/><xf numFmtId='14'/></cellXfs>"});
}

TEST(Formula, is_proposed_only_if_its_inputs_are_public_and_it_gives_every_result) {
    Choices choices{.title = "Proofs", .has_protocol_3 = true};
    const auto propose_last = [&choices](const std::string& file) {
        return propose(survey_file(file, choices, [] {}), choices);
    };
    const auto code_of = [&](const std::string& file) {
        return propose_last(file).sheets[0].columns[2].formula.value().code;
    };
    const auto file = make_proofs("EDATE(B2,1)", 46446, 46447);
    EXPECT_EQ(code_of(file), "formula_private");
    EXPECT_THAT(propose_last(file).source, HasSubstr("until: private date;"));
    choices.other_sheets.columns[1].is_public = true;
    const auto proposal = propose_last(file);
    EXPECT_THAT(proposal.source, HasSubstr("until = day + 1 months;"));
    EXPECT_TRUE(lang::compile(proposal.source));
    EXPECT_EQ(proposal.sheets[0].import.maps[2], "#3=");
    EXPECT_EQ(code_of(make_proofs("B2+28", 46446, 46448)), "formula_differs");
    EXPECT_EQ(code_of(make_proofs("WORKDAY(B2,20)", 46446, 46447)), "formula_hard");
    EXPECT_EQ(code_of(make_proofs("C2+0", 46446, 46447)), "formula_hard");
    choices.other_sheets.columns[2].is_public = false;
    EXPECT_EQ(code_of(file), "formula_declined");
    choices.has_protocol_3 = false;
    EXPECT_EQ(code_of(file), "formula_protocol");
    EXPECT_THAT(propose_last(file).source, Not(HasSubstr("months")));
}

}  // namespace

}  // namespace design
