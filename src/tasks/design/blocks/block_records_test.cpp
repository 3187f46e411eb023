// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"
#include "sheets/sheet_fixture.hpp"
#include "tables/layout/table_selection.hpp"

namespace design {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// Returns a line for each block, such as `A1:C5 3-5 odd 2`, with the codes of its questions.
std::vector<std::string> describe_blocks(const std::string& file, const SheetChoices& chosen = {}) {
    std::vector<std::string> lines;
    for (const auto& survey :
         survey_file(file, {.other_sheets = chosen, .has_protocol_3 = true}, [] {})) {
        auto line = sheets::write_range(survey.range) + ' ';
        line +=
            survey.is_left_out
                ? "left out"
                : tables::write_row_list({survey.row_numbers.begin(), survey.row_numbers.end()});
        for (const auto& odd : survey.odd_rows) line += fmt::format(" odd {}", odd.row);
        for (const auto& question : survey.questions) line += ' ' + question.remark.code;
        lines.push_back(line);
    }
    return lines;
}

std::string propose_source(const std::string& file, const SheetChoices& chosen = {}) {
    const Choices choices{.title = "Club", .other_sheets = chosen, .has_protocol_3 = true};
    return propose(survey_file(file, choices, [] {}), choices).source;
}

TEST(OddRows, include_a_sum_below_the_header_until_the_user_keeps_it) {
    const auto file = make_workbook({{"Dues",
                                      {{"Member", "Team", "March"},
                                       {"All teams", "", "SUM(C3:C500)=>45"},
                                       {"Lena", "Rowing", "=15"},
                                       {"Omar", "Rowing", "=20"},
                                       {"Lena", "", "=10"}}}});
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:C5 3-5 odd 2"));
    EXPECT_THAT(describe_blocks(file, {.kept_rows = {2}, .omitted_rows = {4}}),
                ElementsAre("A1:C5 2-3,5 odd 2"));
}

TEST(OddRows, decide_neither_keys_nor_types) {
    const std::string pupils = "Ines Kraft,H1,7,12\nJon Pohl,H2,8,17\nKim Adler,H3,9,20\n";
    for (const char* odd : {"Points Possible,,10,20\n", "Target,,(kg),10\n", ",,kg,kg\n"}) {
        const auto file = "Pupil,ID,Quiz,Exam\n" + (odd + pupils);
        EXPECT_THAT(describe_blocks(file), ElementsAre("A1:D5 3-5 odd 2")) << odd;
        EXPECT_THAT(propose_source(file),
                    testing::ContainsRegex("key id: .*quiz\\??: private int"));
    }
    EXPECT_THAT(
        describe_blocks("Pupil,Quiz,Exam\nPoints Possible,10,20\nInes Kraft,7,12\nJon Pohl,8,17\n"),
        ElementsAre("A1:C4 3-4 odd 2"));
}

TEST(OddRows, include_a_calculation_and_headings_but_no_incomplete_record) {
    const std::string fuel =
        "Van,Driver,Litres,Station\nV1,Ute Roth,30,Ring\nV2,Raj Rao,31,Dock\nV3,Ute Roth,32,Ring\n";
    EXPECT_THAT(describe_blocks(fuel + "\n,,1.79,per litre\n,,179,per year\n"),
                ElementsAre("A1:D7 2-4 odd 6 odd 7"));
    EXPECT_THAT(describe_blocks(fuel + "Sold vans,,,\nV4,Al Lee,3,Dock\n"),
                ElementsAre("A1:D6 2-4,6 odd 5"));
    for (const char* last : {"V4,,,", "V4,Al Lee,,", ",Al Lee,7,Dock", "V4,Al Lee,unknown,Total"})
        EXPECT_THAT(describe_blocks(fuel + last), ElementsAre("A1:D5 2-5")) << last;
    EXPECT_THAT(describe_blocks("Item,Cost\nPaint,14\nBrush,3\nTotal,17\nTax,2\n"),
                ElementsAre("A1:B5 2-3 odd 4 odd 5"));
}

TEST(OddRows, include_all_that_follows_a_table_without_looking_like_it) {
    const std::string pay =
        "Name,Hours,Pay\nAnna Berg,3,23\nTom Fuchs,7,41\nLea Roth,2,17\nJan Vogel,9,58\n";
    EXPECT_THAT(describe_blocks(pay + "\nLast year,40,300\nPlan,45,320\n"),
                ElementsAre("A1:C8 2-5 odd 7 odd 8"));
    EXPECT_THAT(describe_blocks(pay + "Room,Seats,Rent\nHall,80,200\n"),
                ElementsAre("A1:C7 2-5 odd 6 odd 7"));
    EXPECT_THAT(describe_blocks(pay + "Team Nord,21,139\nMia Kern,4,36\n"),
                ElementsAre("A1:C7 2-5,7 odd 6"));
    EXPECT_THAT(describe_blocks(pay + "Ute Alt,,\n\nMia Kern,4,36\n"), ElementsAre("A1:C8 2-6,8"));
    EXPECT_THAT(describe_blocks("Item,Stock,Order\nScrews,500,100\nNuts,23,3\nPins,41,7\n"),
                ElementsAre("A1:C4 2-4"));
}

TEST(OddRows, include_the_further_lines_of_a_merged_amount) {
    const auto cells =
        write_kept_sheet({{"Part", "Price"}, {"Board", "=86"}, {"Ask Ute"}, {"Case", "=9"}});
    EXPECT_THAT(describe_blocks(sheets::make_xlsx(
                    {{cells + "<mergeCells><mergeCell ref='B2:B3'/></mergeCells>"}})),
                ElementsAre("A1:B4 2,4 odd 3"));
}

TEST(BlocksOfSheet, make_no_name_of_a_remark_beside_the_header) {
    for (const char* remark : {"SUM(B2:B3)=>64", "Ms Alt owes 200"})
        EXPECT_THAT(describe_blocks(make_workbook(
                        {{"Pay", {{"Name", "Pay", remark}, {"Ann", "=23"}, {"Bo", "=41"}}}})),
                    ElementsAre("A1:B3 2-3"));
}

TEST(TwoRowHeader, never_has_a_record) {
    EXPECT_THAT(describe_blocks(",Marks,,Bonus,\nA1,1,2,1,2\nA2,3,4,5,6\nA3,2,2,7,1\n"),
                ElementsAre("A1:E4 2-4"));
}

TEST(DoubtfulHeader, gives_no_source_until_the_user_has_decided) {
    const std::string cash =
        "2026-05-02,Advance to Quandt,-1850\n2026-05-04,Dues,420\n2026-05-09,Drinks,-88\n";
    EXPECT_THAT(describe_blocks(cash), ElementsAre("A1:C3 1-3 doubtful_header"));
    EXPECT_EQ(propose_source(cash), "");
    EXPECT_THAT(propose_source(cash, {.lacks_header = true}),
                testing::AllOf(HasSubstr("column_2"), Not(HasSubstr("uandt"))));
    EXPECT_THAT(describe_blocks(cash, {.header_row = 1}), ElementsAre("A1:C3 2-3"));
    for (const char* texts :
         {"Ann Lee,Ulm\nBo Berg,Kiel\nCy Dahl,Bonn\n", "Ute Alt,absent\nBo Berg,3\nCy Dahl,4\n",
          "Gate,open\nShed,shut\nLoft,open\n"})
        EXPECT_THAT(describe_blocks(texts), ElementsAre("A1:B3 1-3 doubtful_header"));
    EXPECT_THAT(describe_blocks("Town,2025,2026\nUlm,4,6\nKiel,9,3\n"), ElementsAre("A1:C3 2-3"));
}

TEST(BlocksOfSheet, follow_the_declared_tables_and_the_rows_typed_below_them) {
    const auto cells = write_kept_sheet({{"Boat", "Class"},
                                         {"Heron", "Single"},
                                         {"Otter", "Double"},
                                         {"Pike", "Single"},
                                         {"Door", "Held by"},
                                         {"Gate", "Lena"},
                                         {"Shed", "Omar"}});
    const auto file = sheets::make_xlsx(
        {.sheets = {cells}, .tables = {"name='Table1' ref='A1:B3'", "name='Doors' ref='A5:B6'"}});
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:B4 2-4", "A5:B7 6-7"));
    EXPECT_THAT(propose_source(file), HasSubstr("collection doors"));
    const auto typed =
        write_kept_sheet({{"Part", "Price", "Count"}, {"Case", "=9", "=1"}, {"Fan", "=4", "=2"}});
    EXPECT_THAT(describe_blocks(sheets::make_xlsx(
                    {.sheets = {typed}, .tables = {"ref='A1:C3' headerRowCount='0'"}})),
                ElementsAre("A1:C3 2-3"));
}

TEST(BlocksOfSheet, end_at_an_empty_row_only_before_another_header) {
    const std::string boats = "Boat,Class,Seats\nHeron,Single,1\nOtter,Double,2\nPike,Single,1\n\n";
    EXPECT_THAT(describe_blocks(boats + "Carp,Double,2\nEel,Four,4\nRay,Four,4\nCod,Single,1\n"),
                ElementsAre("A1:C9 2-4,6-9"));
    EXPECT_THAT(describe_blocks(boats + "Door,Keys\nGate,2\nShed,5\n"),
                ElementsAre("A1:C4 2-4", "A6:B8 7-8"));
    EXPECT_THAT(describe_blocks(boats + "Door,Held by\nGate,Lena\nShed,Omar\n"),
                ElementsAre("A1:C4 2-4", "A6:B8 left out"));
}

TEST(BlocksOfSheet, end_at_an_empty_column_unless_both_sides_have_the_same_rows) {
    const std::string both =
        "Part,Stock,,Holiday,Closed on\nBolt,40,,New Year,2027-01-01\nNut,55,,May Day,2027-05-01\n";
    EXPECT_THAT(describe_blocks(both + "Screw,21,,,\n"), ElementsAre("A1:B4 2-4", "D1:E3 2-3"));
    EXPECT_THAT(describe_blocks(both), ElementsAre("A1:B3 2-3 side_by_side", "D1:E3 2-3"));
    EXPECT_THAT(describe_blocks(both, {.range = "A1:E3"}), ElementsAre("A1:E3 2-3"));
    EXPECT_THAT(describe_blocks("Part,Stock,,Price\nBolt,40,,3\nNut,55,,2\n"),
                ElementsAre("A1:D3 2-3"));
}

TEST(BlocksOfSheet, give_a_column_to_a_remark_beside_a_row) {
    const auto file = make_workbook(
        {{"Doors", {{"Id", "Holder"}, {"S1", "Ute"}, {"S2", "Mia", "lost?"}, {"S3", "Raj"}}}});
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:C4 2-4"));
    EXPECT_THAT(propose_source(file), HasSubstr("column_3?: private string"));
}

TEST(BlocksOfSheet, can_be_the_source_of_a_drop_down) {
    const auto cells = write_kept_sheet({{"Id", "Kind", "", "Tariff", "Fee"},
                                         {"L1", "Day", "", "Day", "=5"},
                                         {"L2", "Year", "", "Year", "=90"},
                                         {"L3", "Day"},
                                         {"L4", "Day"}});
    const auto file = sheets::make_xlsx(
        {{cells + "<dataValidations><dataValidation type='list' sqref='B2:B50'>"
                  "<formula1>$D$2:$D$3</formula1></dataValidation></dataValidations>"}});
    const Choices choices{.has_protocol_3 = true, .takes_drop_downs = true};
    EXPECT_THAT(propose(survey_file(file, choices, [] {}), choices).source,
                HasSubstr("kind?: ref tariff_a;"));
}

TEST(BlocksOfSheet, refuse_a_choice_without_cells) {
    for (const auto& chosen : std::vector<SheetChoices>{{.range = "B9:A1"},
                                                        {.range = "all"},
                                                        {.range = "X1:Y2"},
                                                        {.range = "A1:ZZZ2"},
                                                        {.header_row = 3, .range = "A1:B2"}})
        EXPECT_THROW(describe_blocks("Id,Fee\nA,1\nB,2\n", chosen), tables::ImportError)
            << chosen.range;
    EXPECT_THROW(describe_blocks("\u00a0,\u00a0\n"), tables::ImportError);
}

}  // namespace

}  // namespace design
