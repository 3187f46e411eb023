// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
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

/// Returns a line for each block, such as `A1:C5 3-5 odd 2`, with the codes of its questions.  An
/// odd row that stays a record is `kept`.
std::vector<std::string> describe_blocks(const std::string& file, const SheetChoices& chosen = {}) {
    std::vector<std::string> lines;
    for (const auto& survey : survey_file(file, {.other_sheets = chosen}, [] {})) {
        auto line = sheets::write_range(survey.range) + ' ';
        line +=
            survey.is_left_out
                ? "left out"
                : tables::write_row_list({survey.row_numbers.begin(), survey.row_numbers.end()});
        for (const auto& odd : survey.odd_rows)
            line += fmt::format(" {} {}", odd.is_kept ? "kept" : "odd", odd.row);
        for (const auto& question : survey.questions) line += ' ' + question.remark.code;
        lines.push_back(line);
    }
    return lines;
}

std::string propose_source(const std::string& file, const SheetChoices& chosen = {}) {
    const Choices choices{.title = "Club", .other_sheets = chosen};
    return propose(survey_file(file, choices, [] {}), choices).source;
}

TEST(OddRows, keep_an_item_with_only_a_name_if_other_records_lack_their_id) {
    const auto list_parts = [](const std::string& position) {
        return "Position,Name,Number\n" + position +
               ",Nixie tube,IN14\nT3,Transistor,MPSA92\n"
               "D6,Zener diode,ZD62\nC9,Capacitor,CA100\nR4,Large resistor,KO390\n"
               "R6,Small resistor,KO33\nR7,Fuse,FU2\nR8,Coil,CO4\nR9,Switch,SW1\nU1,Driver,HV58\n"
               "U2,Timer,NE55\n,Nuts and bolts,\nU3,Clock,DS13\n";
    };
    EXPECT_THAT(describe_blocks(list_parts("")), ElementsAre(Not(HasSubstr("odd"))));
    EXPECT_THAT(describe_blocks(list_parts("V1")), ElementsAre(HasSubstr("odd 13")));
}

TEST(OddRows, include_a_sum_below_the_header_until_the_user_keeps_it) {
    const auto file = make_workbook({{"Dues",
                                      {{"Member", "Team", "March"},
                                       {"All teams", "", "SUM(C3:C500)=>45"},
                                       {"Lena", "Rowing", "=15"},
                                       {"Omar", "Rowing", "=20"},
                                       {"Lena", "", "=10"}}}});
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:C5 3-5 odd 2 kept 5"));
    EXPECT_THAT(describe_blocks(file, {.kept_rows = {2}, .omitted_rows = {4}}),
                ElementsAre("A1:C5 2-3,5 kept 2 kept 5"));
}

TEST(OddRows, decide_neither_keys_nor_types) {
    const std::string pupils = "Ines Kraft,H1,7,12\nJon Pohl,H2,8,17\nKim Adler,H3,9,20\n";
    for (const char* odd :
         {"Points Possible,,10,20\n", "Target,,(kg),10\n", ",,kg,kg\n", ",,-,-\n"}) {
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
    for (const char* last : {"V4,,,", ",Al Lee,7,Dock"})
        EXPECT_THAT(describe_blocks(fuel + last), ElementsAre("A1:D5 2-5 kept 5")) << last;
    for (const char* last : {"V4,Al Lee,,", "V4,Al Lee,unknown,Total"})
        EXPECT_THAT(describe_blocks(fuel + last), ElementsAre("A1:D5 2-5")) << last;
    EXPECT_THAT(describe_blocks("Item,Cost\nPaint,14\nBrush,3\nTotal,17\nTax,2\n"),
                ElementsAre("A1:B5 2-3 odd 4 odd 5"));
}

TEST(OddRows, include_all_that_follows_a_table_without_looking_like_it) {
    const std::string pay =
        "Name,Hours,Pay\nAnna Berg,3,23\nTom Fuchs,7,41\nLea Roth,2,17\nJan Vogel,9,58\n";
    EXPECT_THAT(describe_blocks(pay + "\nLast year,40,300\nPlan,45,320\n"),
                ElementsAre("A1:C8 2-5 odd 7 odd 8"));
    // Without a gap, the words could be a record's, so they are a question.
    EXPECT_THAT(describe_blocks(pay + "Room,Seats,Rent\nHall,80,200\n"),
                ElementsAre("A1:C7 2-7 kept 6 text_row"));
    EXPECT_THAT(describe_blocks(pay + "Team Nord,21,139\nMia Kern,4,36\n"),
                ElementsAre("A1:C7 2-5,7 odd 6"));
    EXPECT_THAT(describe_blocks(pay + "Ute Alt,,\n\nMia Kern,4,36\n"),
                ElementsAre("A1:C8 2-6,8 kept 6"));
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
        EXPECT_THAT(describe_blocks(texts),
                    ElementsAre(testing::MatchesRegex("A1:B3 1-3 (kept 1 )?doubtful_header")));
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
                ElementsAre("A1:C4 2-4 stacked_tables", "A6:B8 left out"));
}

TEST(Readings, take_no_line_of_a_form_for_the_header) {
    const std::string trips =
        "Day,Route,Km\n2027-03-01,Dock,12\n2027-03-02,Ring,9\n2027-03-04,Dock,14\n";
    const std::string driver = "Driver,Ute Roth,North\n";
    EXPECT_THAT(describe_blocks(driver + "Period,March,Signed\n" + trips),
                ElementsAre("A3:C6 4-6"));
    EXPECT_THAT(describe_blocks(driver + trips), ElementsAre(HasSubstr("rival_headers")));
    EXPECT_EQ(propose_source(driver + trips), "");
    EXPECT_THAT(describe_blocks(driver + trips, {.header_row = 2}), ElementsAre("A2:C5 3-5"));
    EXPECT_THAT(propose_source(driver + trips, {.header_row = 2}), Not(HasSubstr("Roth")));
    for (const std::string table : {"Pupil,Fee\nBo Berg,10\nCy Dahl,14\nAl Lee,11\n",
                                    "Name,Town\nBo Berg,Ulm\nCy Dahl,Kiel\nAl Lee,Bonn\n"})
        EXPECT_THAT(describe_blocks("Teacher,Ute Roth\nClass,5a\n" + table),
                    ElementsAre(HasSubstr("rival_headers")));
}

TEST(Readings, keep_the_header_above_units_and_hints) {
    for (const std::string odd : {"Unit,EUR,EUR", ",kg,kg", "(name),(net),(gross)"})
        EXPECT_THAT(describe_blocks("Part,Net,Gross\n" + odd + "\nBolt,4,5\nNut,2,3\nPin,7,8\n"),
                    ElementsAre("A1:C5 3-5 odd 2"))
            << odd;
}

TEST(Readings, begin_no_second_table_with_a_record_or_a_heading) {
    const std::string paint = "Paint,Tin,Left\nred,1 l,3\nred,2 l,4\nred,5 l,1\n\n";
    const std::string blue = "blue,1 l\nblue,2 l\nblue,5 l\n";
    EXPECT_THAT(describe_blocks(paint + "green,sample\n" + blue),
                ElementsAre("A1:C9 2-4,6-9 kept 6"));
    EXPECT_THAT(describe_blocks(paint + "Outdoor,[litres]\n" + blue),
                ElementsAre("A1:C9 2-4,7-9 odd 6"));
}

TEST(Readings, leave_out_a_calculation_that_touches_the_table) {
    const auto file = make_workbook({{"Hires",
                                      {{"No.", "Boat", "Fee"},
                                       {"=1", "Heron", "=10"},
                                       {"=2", "Otter", "=20", "Takings", "=60"},
                                       {"=3", "Pike", "=30"},
                                       {"=4", "", "", "Surplus", "=45"},
                                       {"=5", "", "", "Reserve", "=5"},
                                       {"=7"}}}});
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:C7 2-4"));
    EXPECT_THAT(survey_file(file, {}, [] {})[0].notes[0].remark.message, HasSubstr("D3:E6"));
    EXPECT_THAT(describe_blocks("Boat,Fee,,\nHeron,10,Total,60\nOtter,20,Average,20\nPike,30,,\n"),
                ElementsAre("A1:B4 2-4"));
}

TEST(Readings, take_the_numbers_of_the_columns_for_neither_header_nor_record) {
    const std::string goods = "1,Kettle,3,12\n2,Ladder,4,30\n3,Hose,9,8\n";
    const std::string names = "Pos.,Good,Pieces,Price\n";
    EXPECT_THAT(describe_blocks(names + "1,2,3,4\n" + goods), ElementsAre("A1:D5 3-5"));
    EXPECT_THAT(describe_blocks("1,2,3,4\n" + names + goods), ElementsAre("A2:D5 3-5"));
    EXPECT_THAT(describe_blocks("Pos.,Good,Pieces,\n1,2,3,4\n" + goods), ElementsAre("A1:D5 3-5"));
    EXPECT_THAT(describe_blocks(names + "1,2,5,3\n" + goods), ElementsAre("A1:D5 3-5 odd 2"));
    EXPECT_THAT(describe_blocks(names + "A,B,C,D\n" + goods), ElementsAre("A1:D5 3-5"));
    EXPECT_THAT(describe_blocks("Name,1,2,3,4\nAnn Lee,5,6,2,1\nBo Berg,1,2,3,4\n"),
                ElementsAre("A1:E3 2-3"));
}

TEST(OddRows, include_a_heading_but_not_the_items_that_have_only_a_name) {
    const std::string head = "Item,Room,Count\nKettle,Hall,2\nLadder,Shed,1\n";
    const std::string items = "Rake\nHoe\nSpade\nHose,Shed,2\nBarrow\nSaw,Shed,1\n";
    EXPECT_THAT(describe_blocks(head + "\nGarden\n" + items),
                ElementsAre("A1:C11 2-3,6-11 odd 5 kept 6 kept 7 kept 8 kept 10"));
    EXPECT_THAT(describe_blocks(head + "GARDEN\n" + items),
                ElementsAre("A1:C10 2-3,5-10 odd 4 kept 5 kept 6 kept 7 kept 9"));
    EXPECT_THAT(describe_blocks(head + "\nGarden\nHose,Shed,2\nTools\nSaw,Shed,1\n"),
                ElementsAre("A1:C8 2-3,6-8 odd 5 kept 7"));
    EXPECT_THAT(describe_blocks(
                    "Item,Count\nHALL\nLamp,2\n\nSHED\nRake\nSaw,1\nHoe\nAxe,2\n\nLOFT\nBox,3\n"),
                ElementsAre("A1:B12 3,6-9,12 odd 2 odd 5 kept 6 kept 8 odd 11"));
}

TEST(OddRows, keep_a_record_whose_code_has_no_digit) {
    EXPECT_THAT(describe_blocks("Swimmer,Locker,Lap 1,Lap 2,Lap 3\nAnsa Rell,ansa20,41,42,43\n"
                                "Cila Voss,cila22,43,42,45\nEbba Zorn,kim,,,\n"
                                "Fito Arle,fito25,46,42,44\nJoss Eber,joss29,50,42,47\n"),
                ElementsAre("A1:E6 2-6 kept 4"));
}

TEST(OddRows, keep_a_last_part_that_has_no_number_yet) {
    EXPECT_THAT(describe_blocks("Part,Number,Count,Price\nFoam,260-520,4,8.8\nFeet,248-878,2,4.9\n"
                                "Port,260-321,3,1.5\nBoard,,1,\n"),
                ElementsAre("A1:D5 2-5 kept 5"));
}

TEST(OddRows, include_a_total_that_has_no_figure_yet) {
    const std::string file =
        "Part,Unit,Count\nRouter,piece,1\nCard,piece,2\nTotal,,\nCable,metre,4\nPlug,piece,6\n"
        "Fuse,box,2\nLamp,piece,1\nTape,metre,9\n";
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:C9 2-3,5-9 odd 4"));
}

TEST(OddRows, include_a_tax_between_the_items_of_a_bill) {
    const auto file = make_workbook({{"Bill",
                                      {{"No", "Item", "Count", "Amount"},
                                       {"=1", "Pipe", "=2", "C2*5=>10"},
                                       {"=2", "Valve", "=4", "C3*5=>20"},
                                       {"Tax", "", "", "D3*0.1=>2"},
                                       {"=3", "Pump", "=1", "C5*5=>5"},
                                       {"=4", "Seal", "=3", "C6*5=>15"},
                                       {"=5", "Hose", "=6", "C7*5=>30"},
                                       {"=6", "Clip", "=8", "C8*5=>40"}}}});
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:D8 2-3,5-8 odd 4"));
}

TEST(OddRows, include_the_incomplete_rows_below_the_last_total) {
    const std::string file =
        "Name,Code,Role,Monday\nAnn Lee,Q1,Testing,8\nBo Chen,Q2,Testing,7\nCy Dorn,Q3,Review,8\n"
        "Di Eck,Q4,Review,6\nEd Falk,Q5,Review,8\nFay Gil,Q6,Testing,4\nTotal,,,41\n"
        "Other Projects,,Review,3\n";
    EXPECT_THAT(describe_blocks(file), ElementsAre("A1:D9 2-7 odd 8 odd 9"));
}

TEST(OddRows, include_a_subtotal_beside_the_merged_name_of_its_group) {
    const auto cells = write_kept_sheet({{"Group", "Item", "Unit", "Count", "Price", "Amount"},
                                         {"Tools", "Saw", "piece", "=8", "=5", "D2*E2=>40"},
                                         {"", "", "", "Cost of taxes", "", "F2*0.1=>4"},
                                         {"Parts", "Pipe", "metre", "=2", "=7", "D4*E4=>14"},
                                         {"Taps", "Valve", "piece", "=1", "=9", "D5*E5=>9"},
                                         {"Rubber", "Seal", "piece", "=3", "=2", "D6*E6=>6"}});
    EXPECT_THAT(describe_blocks(sheets::make_xlsx(
                    {{cells + "<mergeCells><mergeCell ref='A2:A3'/></mergeCells>"}})),
                ElementsAre("A1:F6 2,4-6 odd 3"));
}

TEST(OddRows, include_the_nameless_rows_between_the_last_totals) {
    std::string file = "Name,Code,Role,Monday,Tuesday\n";
    for (const char letter : std::string{"ABCDEFGHIJKLMNOP"})
        file += fmt::format("Ann {0}ee,Q{0}1,Testing,8,7\n", letter);
    EXPECT_THAT(describe_blocks(file + "Total,,,128,112\n,Backups,Testing,3,1\n,Total,,3,1\n"),
                ElementsAre(testing::StartsWith("A1:E20 2-17 ")));
}

TEST(OddRows, include_no_short_last_group_that_repeats_the_header) {
    std::string file = "Part,Name,Count\n";
    for (int row = 1; row < 12; ++row) file += fmt::format("Resistor,\"R{0}, R1{0}\",2\n", row);
    EXPECT_THAT(describe_blocks(file + "\nOthers\n\nPart,Name,Count\nLamp,LED,1\nQuartz,XTAL,1\n"),
                ElementsAre(testing::StartsWith("A1:C18 2-12,17-18 ")));
}

TEST(OddRows, include_no_short_last_group) {
    EXPECT_THAT(describe_blocks("Item,Count\nHALL\nLamp,2\nChair,40\n\nSHED\nSaw,1\nAxe,3\n"),
                ElementsAre("A1:B8 3-4,7-8 odd 2 odd 6"));
}

TEST(OddRows, keep_the_items_of_an_inventory_in_any_order) {
    std::vector<std::string> rows{"Kettle,Hall,2", "Ladder,Shed,1", "Hose,Shed,7", "Saw,Loft,4",
                                  "Rake",          "Hoe",           "Garden fork", "Barrow"};
    std::mt19937 random{1};
    for (int round = 0; round < 100; ++round) {
        std::ranges::shuffle(rows, random);
        const auto file = fmt::format("Item,Room,Count\n{}\n", fmt::join(rows, "\n"));
        EXPECT_THAT(describe_blocks(file), ElementsAre(testing::StartsWith("A1:C9 2-9 "))) << file;
    }
}

TEST(Readings, take_long_names_for_the_header_and_not_their_numbers) {
    const std::string name = "Number of the pupils who have taken part in ";
    const auto names = fmt::format("District,{0}May,{0}June,{0}July,{0}all\n", name);
    for (const std::string title : {"", "Swimming lessons,,,,\n"}) {
        const auto file = title + names + "1,2,3,4,5\n7,30,41,52,123\n9,14,25,36,75\n4,8,9,7,24\n";
        EXPECT_THAT(propose_source(file), HasSubstr("district?: private int"));
    }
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
    EXPECT_THAT(describe_blocks(make_workbook({{"Doors",
                                                {{"Id", "Holder"},
                                                 {"S1", "Ute", "lost?"},
                                                 {"", "", "found"},
                                                 {"S2", "Mia"},
                                                 {"S3", "Raj"},
                                                 {"S4", "Al"}}}})),
                ElementsAre("A1:C6 2,4-6 odd 3"));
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
    const Choices choices{.takes_drop_downs = true};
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
