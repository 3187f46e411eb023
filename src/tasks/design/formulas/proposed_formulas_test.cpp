// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"
#include "lang/compiler.hpp"

namespace design {

namespace {

using testing::HasSubstr;

/// Returns the last column of the first sheet.
ProposedColumn propose_last_column(const NamedTables& named, const Choices& choices = {}) {
    const auto proposal = propose(survey_file(make_workbook(named), choices, [] {}), choices);
    const auto& sheet = proposal.sheets[0];
    const bool is_computed = sheet.columns.back().type.kind == Kind::computed;
    EXPECT_TRUE(!is_computed || lang::compile(proposal.source)) << proposal.source;
    EXPECT_EQ(sheet.import.maps.back().ends_with('='), is_computed);
    return sheet.columns.back();
}

std::string decide_invoice_formula(const std::string& cell) {
    return propose_last_column(
               {{"Invoices",
                 {{"Id", "Fee", "Net", "Tax", "Due", "Result"},
                  {"I1", "F2", "=100", "C2*19%=>19", "=46418 day", cell}}},
                {"Paid so far",
                 {{"Invoice", "Amount", "State"}, {"I1", "=30", "ok"}, {"I1", "=5", "void"}}},
                {"Fees", {{"Code", "Rate"}, {"F1", "=7"}, {"F2", "=8"}}}})
        .formula.value()
        .code;
}

TEST(ProposedFormula, reads_private_cells_of_its_row) {
    for (const char* cell :
         {"SUM(C2:D2)=>119", "of:=SUM([.C2:.D2];1)=>120", "SUM(T[[#This Row],[Net]:[Tax]])=>119",
          R"(IF($C2>=100,"big, C3","")=>big, C3)", R"(IF(E2="","",EDATE(E2,1))=>46446 day)",
          "+C2/7=>14.2857142857143", "TODAY()-E2=>3", "SUM(C2)=>100", "SUM(C2:C2)=>100",
          "MAX(C2)=>100", "SUM(C2+D2)=>119"})
        EXPECT_EQ(decide_invoice_formula(cell), "formula_derived") << cell;
}

TEST(ProposedFormula, follows_references) {
    for (const char* cell :
         {"C2-SUMIF('Paid so far'!A:A,A2,'Paid so far'!$B$2:$B$99)=>65",
          R"(COUNTIFS('Paid so far'!A:A,A2,'Paid so far'!C:C,"<>void")=>1)",
          "VLOOKUP(B2,Fees!A:B,2,FALSE)=>8", "of:=VLOOKUP([.B2];[$Fees.$A$2:.$B$3];2;0)=>8"})
        EXPECT_EQ(decide_invoice_formula(cell), "formula_derived") << cell;
}

TEST(ProposedFormula, becomes_values_if_it_reads_other_cells) {
    for (const std::string formula :
         {"1+1", "C3", "C$2", "F2", "H2", "Fees!B2", "C2:D2", "WORKDAY(E2,1)", "(C2", "C2*Rate",
          "SUMIFS(C2)", "VLOOKUP(B2,Fees!A:B,2)", "VLOOKUP(B2,Fees!A:B,3,0)",
          "VLOOKUP(A2,Fees!A:B,2,0)", "COUNTIF('Paid so far'!A2:A2,A2)", "T[", "'"})
        EXPECT_EQ(decide_invoice_formula(formula + "=>1"), "formula_hard") << formula;
}

TEST(ProposedFormula, announces_each_difference_and_keeps_a_typed_value) {
    Choices choices;
    const auto describe = [&](const char* last) {
        const Table packs{{"Id", "Price", "Each"},
                          {"A", "=14", "B2/7=>2 €"},
                          {"B", "=7", "=>1"},
                          {"C", "=10", last}};
        return propose_last_column({{"Packs", packs}}, choices).formula.value().message;
    };
    EXPECT_THAT(describe("=>1.42857142857143 €"), testing::EndsWith("rounded to 2 decimals."));
    EXPECT_THAT(describe("B4/5=>2"), HasSubstr("becomes values, because row 4"));
    EXPECT_THAT(describe("=2"), HasSubstr("becomes values, because row 4"));
    choices.other_sheets.columns[2].type = "computed";
    EXPECT_THAT(describe("=2"), HasSubstr("are ignored: 1"));
    choices.other_sheets.columns[1].type = "string";
    EXPECT_THAT(describe("=2"), HasSubstr("are texts or are left out: Price."));
    const auto unnamed =
        make_workbook({{"A", {{"Id", "", "Sum"}, {"K1", "", "B2+1=>1"}, {"K2", "", "B3+1=>1"}}}});
    const Choices plain{};
    EXPECT_THAT(propose(survey_file(unnamed, plain, [] {}), plain)
                    .sheets[0]
                    .columns[2]
                    .formula.value()
                    .message,
                HasSubstr("are left out: Column 2."));
}

TEST(ProposedFormula, counts_percentages_as_the_workbook_and_a_blank_as_zero) {
    for (const auto& cells : Table{{"C2*(1-D2)=>70", "=>40"},
                                   {R"(IF(D2="",1,D2)=>0.125)", "=>1"},
                                   {"D2=>0.125 %", "=>0 %"},
                                   {R"(IF(C2>50,10/C2,"")=>0.125 %)", "=>"},
                                   {"VLOOKUP(B2,Fees!A:B,2,0)=>0.07 %", "=>0 %"},
                                   {"C2*VLOOKUP(B2,Fees!A:B,2,0)=>5.6", "=>0"}}) {
        const auto column = propose_last_column(
            {{"Bills",
              {{"Id", "Fee", "Net", "Off", "Result"},
               {"A", "F1", "=80", "=0.125 %", cells[0]},
               {"B", "F2", "=40", "", cells[1]}}},
             {"Fees", {{"Code", "Rate", "Note"}, {"F1", "=0.07 %", "a"}, {"F2", "", "b"}}}});
        EXPECT_THAT(column.formula.value().message, testing::EndsWith("whenever it is read."));
        EXPECT_EQ(column.member.label, cells[0].ends_with('%') ? "Result (%)" : "Result");
    }
}

TEST(ProposedFormula, announces_a_total_that_rounding_changes) {
    const Table fees{
        {"Id", "Paid", "Fee"}, {"A", "=1", "B2*1.5%=>0.015 €"}, {"B", "=3", "=>0.045 €"}};
    EXPECT_THAT(propose_last_column({{"Fees", fees}}).formula.value().message,
                HasSubstr("total differs by 0.01 from"));
}

TEST(ProposedFormula, has_no_latest_date_of_no_records) {
    for (const auto& cells :
         Table{{"_xlfn.MAXIFS(Visits!C:C,Visits!B:B,A2)", "=>0 day"},
               {R"(IF(MAXIFS(Visits!C:C,Visits!B:B,A2)=0,"",MAXIFS(Visits!C:C,Visits!B:B,A2)))",
                "=>"}}) {
        const auto column = propose_last_column(
            {{"Sites",
              {{"Id", "Size", "Last"},
               {"S1", "=1", cells[0] + "=>46419 day"},
               {"S2", "=1", cells[1]}}},
             {"Visits",
              {{"Id", "Site", "Day"}, {"V1", "S1", "=46418 day"}, {"V2", "S1", "=46419 day"}}}});
        EXPECT_THAT(column.formula.value().message, testing::EndsWith("whenever it is read."));
    }
}

TEST(ProposedFormula, computes_with_an_input_as_the_import_rounds_it) {
    const Table trips{{"Id", "Fare", "Week"},
                      {"A", "=18", "B2*7=>126"},
                      {"B", "100/7=>14.285714285714286", "B3*7=>100"},
                      {"C", "=9.9", "B4*7=>69.3"}};
    EXPECT_THAT(propose_last_column({{"Trips", trips}}).formula.value().message,
                HasSubstr("becomes values, because row 3"));
    Choices choices;
    choices.other_sheets.columns[2].type = "computed";
    EXPECT_THAT(propose_last_column({{"Trips", trips}}, choices).formula.value().message,
                testing::EndsWith("in row 3. That changes the total by +0.03."));
}

TEST(ProposedFormula, tells_a_failed_look_up_by_name_from_an_empty_name) {
    for (const auto& cells : Table{{"IFERROR(VLOOKUP(B2,People!A:B,2,0),25)=>7", "=>8", "=>25"},
                                   {R"(IFERROR(IF(B2="Ada Lund",1,2),25)=>1)", "=>2", "=>2"}}) {
        const auto column = propose_last_column(
            {{"Jobs",
              {{"Id", "Person", "Fee"},
               {"J1", "Ada Lund", cells[0]},
               {"J2", "Bo Berg", cells[1]},
               {"J3", "", cells[2]}}},
             {"People", {{"Name", "Rate"}, {"Ada Lund", "=7"}, {"Bo Berg", "=8"}}}});
        EXPECT_THAT(column.formula.value().message, testing::EndsWith("whenever it is read."));
    }
}

TEST(ProposedFormula, is_stored_if_its_inputs_are_public) {
    const NamedTables proofs{
        {"Proofs", {{"Id", "Day", "Until"}, {"A", "=46418 day", "EDATE(B2,1)=>46446 day"}}}};
    Choices choices;
    choices.other_sheets.columns[1].is_public = true;
    EXPECT_EQ(propose_last_column(proofs, choices).formula.value().code, "formula_computed");
    choices.other_sheets.columns[2].is_public = false;
    EXPECT_EQ(write_member(propose_last_column(proofs, choices).member), "until?: private date;");
}

}  // namespace

}  // namespace design
