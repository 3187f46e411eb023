// SPDX-License-Identifier: Apache-2.0
// Formulas over other tables.  The proposal compares their results with those in the cells.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"
#include "lang/compiler.hpp"
#include "sheets/references.hpp"
#include "sheets/sheet_fixture.hpp"

namespace design {

namespace {

std::string describe_third_formula(const sheets::XlsxParts& parts) {
    const Choices choices;
    const auto surveys = survey_file(sheets::make_xlsx(parts), choices, [] {});
    const auto proposal = propose(surveys, choices);
    EXPECT_TRUE(lang::compile(proposal.source)) << proposal.source;
    for (const auto& sheet : proposal.sheets)
        if (sheet.columns.size() == 3 && sheet.columns[2].formula)
            return sheet.columns[2].formula.value().message;
    return proposal.source;
}

/// Takes the formula of C2, and the results of three meters.  M3 has no tariff and no readings.
std::string describe_meter_formula(const std::vector<std::string>& given) {
    Table rows{{"Meter ID", "Tariff", "Result", "", "Code", "Fee"},
               {"M1", "T1", "", "", "T1", "=7"},
               {"M2", "T2", "", "", "T2", ""},
               {"M3", "", "", "", "T3", "=9"},
               {},
               {"Id", "Meter", "Units", "Pipe #1 (\")"},
               {"R1", "M1", "=0", "=1"},
               {"R2", "M1", "=60", "=2"},
               {"R3", "M2", "", "=3"},
               {"R4", "M2", "=-8", "=4"}};
    for (std::size_t row = 1; row <= 3; ++row)
        rows[row][2] =
            sheets::move_formula(given[0], static_cast<int>(row) - 1, 0) + "=>" + given[row];
    auto xml = write_kept_sheet(rows);
    if (given[3].starts_with('#')) xml.replace(xml.rfind("'str'"), 5, "'e'");
    return describe_third_formula(
        {.sheets = {xml},
         .tables = {"displayName='Table1' ref='A1:C4'", "displayName='FEE' ref='E1:F4'",
                    "displayName='Table3' ref='A6:D10'"}});
}

void expect_meter_results(const Table& cases) {
    for (const auto& one : cases)
        EXPECT_THAT(describe_meter_formula(one), testing::EndsWith("whenever it is read."));
}

TEST(CellRanges, lead_to_the_right_table_of_a_sheet) {
    expect_meter_results(
        {{"SUMIF($B$7:$B$10,A2,$C$7:$C$10)", "60", "-8", "0"},
         {"SUMIF(B:B,A2,C:C)", "60", "-8", "0"},
         {"SUMIF(Table3[Meter],Table1[[#This Row],[Meter ID]],table3[UNITS])", "60", "-8", "0"},
         {"SUMIFS(Table3[[#All],[Pipe '#1 (\")]],Table3[[#All],[Meter]],[@[Meter ID]])", "3", "7",
          "0"},
         {"VLOOKUP([@Tariff],FEE[#All],2,0)", "7", "0", "#N/A"},
         {"VLOOKUP(B2,FEE[],2,0)", "7", "0", "#N/A"},
         {"VLOOKUP(B2,FEE[[Code]:[Fee]],2,0)", "7", "0", "#N/A"}});
    for (const char* formula :
         {"F2", "FEE[@Fee]", "[@Fee]", "VLOOKUP(B2,FEE[#Headers],2,0)", "VLOOKUP(B2,FEE,3,0)",
          "COUNTIF($B$7:$B$9,A2)", "COUNTIF(Table9[Meter],A2)", "SUMIFS(,B:B,A2)", "FEE['"})
        EXPECT_THAT(describe_meter_formula({formula, "1", "1", "1"}),
                    testing::EndsWith("cannot compute it."));
}

TEST(CellRanges, have_the_results_of_a_spreadsheet_for_blanks_and_empty_groups) {
    expect_meter_results(
        {{R"(COUNTIFS(B:B,A2,C:C,"<50"))", "1", "1", "0"},
         {"COUNTIFS(B:B,A2,C:C,0)", "1", "0", "0"},
         {R"(COUNTIFS(B:B,A2,C:C,"<>0"))", "1", "2", "0"},
         {R"(COUNTIFS(B:B,A2,C:C,""))", "0", "1", "0"},
         {R"(SUMIFS(D:D,B:B,A2,C:C,">-9"))", "3", "4", "0"},
         {"IFERROR(VLOOKUP(B2,FEE,2,FALSE),25)", "7", "0", "25"},
         {"_xlfn.IFNA(2*VLOOKUP(B2,E:F,2,0),25)", "14", "0", "25"},
         {"IFERROR(IFERROR(VLOOKUP(B2,FEE,2,0),1),25)", "7", "0", "1"},
         {"ROUND(AVERAGEIF(B:B,A2,C:C),1)", "30", "-8", "#DIV/0!"},
         {R"(IFERROR(AVERAGEIFS(C:C,B:B,A2,D:D,"<4"),5))", "30", "5", "5"},
         {"_xlfn.MINIFS(D:D,B:B,A2)", "1", "3", "0"},
         {"of:=COM.MICROSOFT.MAXIFS([.$C$7:.$C$10];[.$B$7:.$B$10];[.A2])", "60", "-8", "0"}});
}

TEST(CellRanges, each_copy_of_a_shared_formula_counts) {
    Table rows{{"Id", "Fee", "Due"}, {"A2", "=20", "B2+10=>30"}, {"A3", "=20", "B3+5=>25"}};
    for (int row = 4; row < 41; ++row) rows.push_back({fmt::format("A{}", row), "=20", "=>25"});
    rows.push_back({"A41", "=5", "B41*2=>10"});
    auto xml = write_kept_sheet(rows);
    xml.replace(xml.find("<f>B3"), 3, "<f t='shared' si='0' ref='C3:C40'>");
    while (xml.contains("<f></f>")) xml.replace(xml.find("<f></f>"), 3, "<f t='shared' si='0'>");
    EXPECT_EQ(describe_third_formula({.sheets = {xml}}),
              "The formula =B3+5 becomes values, because row 2 has another result. The type "
              "computed would ignore it.");
}

}  // namespace

}  // namespace design
