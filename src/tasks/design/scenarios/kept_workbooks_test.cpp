// SPDX-License-Identifier: Apache-2.0
// Tests the proposal and its import on sheets as people keep them.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"
#include "lang/compiler.hpp"
#include "registers/parser/parser.hpp"
#include "sheets/sheet_fixture.hpp"
#include "tables/import_file.hpp"

namespace design {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::string make_kept_workbook(const Table& table) {
    return sheets::make_xlsx({{write_kept_sheet(table)}});
}

struct KeptReading {
    std::string source;
    std::vector<std::string> header = {};
    std::vector<int> records = {};  // the numbers of their rows
    std::string notes = {};
    std::string actions = {};
};

/// Reads a sheet, and expects that the import has the records of the proposal.
KeptReading read_kept(const std::string& file, const Choices& choices, std::size_t index) {
    const auto surveys = survey_file(file, choices, [] {});
    const auto proposal = propose(surveys, choices);
    const auto& sheet = proposal.sheets.at(index);
    const auto compiled = lang::compile(proposal.source).value();
    const auto& action = *std::ranges::find(compiled.actions, "create_" + sheet.singular,
                                            &lang::CompiledAction::name);
    const tables::ImportFile imported{
        file,
        {action.name, action.params, {registers::parse_register(compiled), action.name}},
        sheet.import};
    KeptReading reading{proposal.source, imported.header()};
    client::NormalTexts texts{[](const auto&) { return client::StoredKeys{}; }};
    std::size_t misfits = 0;
    for (const auto& column : sheet.columns) misfits += column.type.misfits;
    for (const auto& row : imported.read_rows(texts)) {
        if (!row.fault) reading.records.push_back(row.number);
        reading.actions += base::write_json(row.action);
    }
    EXPECT_THAT(reading.records, testing::IsSubsetOf(surveys[index].row_numbers));
    EXPECT_EQ(reading.records.size() + misfits, surveys[index].rows);
    for (const auto& note : sheet.notes) reading.notes += note.remark.message + '\n';
    return reading;
}

KeptReading read_kept(const std::string& file, bool is_second_column_public = false) {
    Choices choices{.title = "Book"};
    if (is_second_column_public) choices.other_sheets.columns[1].is_public = true;
    return read_kept(file, choices, 0);
}

TEST(KeptWorkbook, has_no_record_for_a_total_or_a_footnote) {
    const std::string hours = "Task,Remark,Hours\nPaint,,4\nSweep,twice,2\nMow,,3\n";
    for (const char* last : {"Sum of hours,,9", "March total,,9.00", ",,9", "Total,,10",
                             "Jahressumme,,€ 9", "Sum of hours,,9\nAverage hours,,3",
                             "Source: the office", "Total 2026,,8", "Class average,,3.1"})
        EXPECT_THAT(read_kept(hours + last).records, ElementsAre(2, 3, 4)) << last;
    for (const char* last : {"Count stock,,2", "Dig,,9"})
        EXPECT_THAT(read_kept(hours + last).records, ElementsAre(2, 3, 4, 5)) << last;
    EXPECT_THAT(read_kept(hours + "Total overhaul,,8\nDig,,1").records, ElementsAre(2, 3, 4, 5, 6));
    EXPECT_THAT(
        read_kept(hours + "May total,,9\nDig,,1\nSow,,5\nJune total,,6\nYear total,,15").records,
        ElementsAre(2, 3, 4, 6, 7));
    const auto count_records = [](const std::string& formula) {
        return read_kept(make_kept_workbook({{"Use", "Gift"},
                                             {"Roof", "=10"},
                                             {"Organ", "=20"},
                                             {"Yhteensä", formula + "=>30"}}))
            .records.size();
    };
    for (const char* total : {"SUM(B2:B3)", "COUNTA(B2:B3)", "SUBTOTAL(9,$B$2:B3)",
                              "SUBTOTAL(109,Gifts[Gift])", "ROUND(SUM(B2:B3),2)", "B2+B3"})
        EXPECT_EQ(count_records(total), 2U) << total;
    for (const char* other : {"SUM(Other!B2:B3)", "SUM(C4:D4)", "SUM("})
        EXPECT_EQ(count_records(other), 3U) << other;
}

TEST(KeptWorkbook, has_no_record_for_a_formula_in_an_empty_row) {
    const auto orders = read_kept(make_kept_workbook({{"Order no.", "Net", "Gross"},
                                                      {"O-1", "=100", "B2+5=>105"},
                                                      {"", "", "B3+5=>5"},
                                                      {"", "", "=>5"}}),
                                  true);
    EXPECT_THAT(orders.records, ElementsAre(2));
    EXPECT_THAT(orders.source, HasSubstr("gross = net + 5;"));
    EXPECT_THAT(orders.notes, HasSubstr("only formulas or a number, and are left out: 3-4"));
    EXPECT_THAT(
        read_kept(
            make_kept_workbook(
                {{"Month", "Debt"}, {"=1", "=90"}, {"A2+1=>2", "B2-10=>80"}, {"=>3", "=>70"}}))
            .records,
        ElementsAre(2, 3, 4));
}

TEST(KeptWorkbook, has_no_record_of_a_second_table) {
    const std::string hours = "Task,Hours\nPaint,4\nMow,3\n";
    EXPECT_THAT(read_kept(hours + "Total,7\n\nRate,20\n").notes, HasSubstr("left out: 4, 6."));
    EXPECT_THAT(read_kept(hours + "\nRates,\nDay,20\n").notes, HasSubstr("left out: 5-6."));
    EXPECT_THAT(read_kept(hours + "\nMaximum,9\nBank,2\n").notes, HasSubstr("left out: 5-6."));
    EXPECT_EQ(read_kept("Task,Hours\nT1,4\nT2,3\n\nT3,2\n").notes, "");
}

TEST(KeptWorkbook, keeps_its_header_beside_a_legend) {
    for (const char* heading : {"", "Legend"}) {
        const auto read = read_kept(make_kept_workbook({{"Case", "Patient", "", heading},
                                                        {"A", "Ida Holm", "", "Beds", "=12"},
                                                        {"B", "Per Dahl"},
                                                        {"", "", "", "Cots"}}));
        EXPECT_THAT(read.header, ElementsAre("Case", "Patient"));
        EXPECT_THAT(read.records, ElementsAre(2, 3));
        EXPECT_THAT(read.source, testing::Not(HasSubstr("Beds")));
    }
    const auto touching = read_kept("Case,Patient,,\nK1,Ida,Beds,12\nK2,Per,,\n");
    EXPECT_THAT(touching.header, ElementsAre("Case", "Patient", "Column 3", "Column 4"));
    EXPECT_THAT(read_kept("Case,Patient\nK1,Holm,Ida\nK2,Per\n").notes,
                HasSubstr("more cells than the header"));
}

TEST(KeptWorkbook, can_have_a_header_of_two_rows) {
    EXPECT_THAT(read_kept("No.,From,,To,\n,Name,Town,Name,Town\nP1,Ada,Ulm,Bo,Kiel\n").header,
                ElementsAre("No.", "From Name", "From Town", "To Name", "To Town"));
    const auto merged =
        write_kept_sheet({{"Id", "Address"}, {"", "Street", "Town"}, {"P1", "Ring", "Ulm"}}) +
        "<mergeCells><mergeCell ref='A1:A2'/><mergeCell ref='B1:C1'/></mergeCells>";
    EXPECT_THAT(read_kept(sheets::make_xlsx({{merged}})).header,
                ElementsAre("Id", "Street", "Town"));
    for (const char* file :
         {"Id,Name,,Note\nP1,Ann,Lee,\nP2,Bo,Berg,x\n", "Name,,Note\nAnn,Lee,\nBo,Berg,x\n"})
        EXPECT_THAT(read_kept(file).records, ElementsAre(2, 3)) << file;
}

TEST(KeptWorkbook, asks_about_repeated_headings_and_can_stack_the_lists) {
    for (const std::string file :
         {"Monday,,Friday,\nRower,Weight,Rower,Weight\nAnn,61,Cy,70\nBo,62,Di,71\nEd,63,Fay,72\n",
          "Monday,\nRower,Weight\nAnn,61\nBo,62\nEd,63\n,\nFriday,\nRower,Weight\nCy,70\nDi,"
          "71\nFay,72\n"}) {
        Choices choices{.title = "Book"};
        const auto first = survey_file(file, choices, [] {}).at(0);
        EXPECT_EQ(first.questions.at(0).remark.code, "repeated_lists") << file;
        choose_block(choices, first.name).stacks_lists = true;
        const auto stacked = read_kept(file, choices, 0);
        EXPECT_THAT(stacked.header, ElementsAre("Rower", "Weight", "List"));
        EXPECT_THAT(stacked.actions, HasSubstr(R"("list":"Friday","rower":"Fay","weight":72)"));
    }
}

TEST(KeptWorkbook, stacks_no_lists_if_a_record_would_be_lost_or_misread) {
    const std::string lists =
        "Monday,\nRower,Weight\nAnn,61\nBo,62\n,\nFriday,\nRower,Weight\nCy,70\nDi,71\n";
    for (const auto& file :
         {"Boat,Seats\nEider,4\n,\n" + lists, lists + ",\nSunday,\nWeight,Rower\n80,Ed\n"})
        for (const auto& survey : survey_file(file, {}, [] {}))
            EXPECT_FALSE(
                std::ranges::contains(survey.questions, "stack", &tables::Question::option))
                << file;
}

TEST(KeptWorkbook, asks_about_a_row_that_alone_turns_several_columns_into_texts) {
    const auto surveys = survey_file(
        "Name,Fee,Hours\nAnn,1,7\nBo,2,8\nCy,later,unknown\nDi,4,2\nEd,5,3\nFay,6,1\n", {}, [] {});
    EXPECT_EQ(surveys.at(0).questions.at(0).remark.code, "text_row");
}

TEST(KeptWorkbook, prefers_long_names_to_the_numbers_of_the_columns) {
    Table table(8);
    for (int column = 1; column <= 30; ++column) {
        const std::string name = {'Q', static_cast<char>('a' + (column / 26)),
                                  static_cast<char>('a' + (column % 26))};
        table[0].push_back(fmt::format("={}", column));
        table[1].push_back(column > 22 ? name + " How often has the member attended the rehearsals "
                                                "of the choir during the last two years?"
                                       : name);
        for (std::size_t row = 2; row < table.size(); ++row)
            table[row].push_back(
                column == 1
                    ? fmt::format("P{}", row)
                    : fmt::format("={}", 40 + (row * 7) + static_cast<std::size_t>(column)));
    }
    EXPECT_EQ(survey_file(make_kept_workbook(table), {}, [] {}).at(0).header_row, 2);
}

TEST(KeptWorkbook, loses_only_the_error_of_binary_arithmetic) {
    const auto read = [](const std::string& cell) {
        return std::string{
            sheets::read_sheet(make_kept_workbook({{cell}})).value().rows[0][0].value};
    };
    EXPECT_EQ(read("B1-C1=>50.650000000000091"), "50.65");
    EXPECT_EQ(read("B1-C1=>-0.09999999999999432"), "-0.1");
    EXPECT_EQ(read("B1-C1=>5.5511151231257827E-17"), "0");
    for (const std::string kept :
         {"0.333333333333333", "0.000000000001", "0.00000000000333333333333333"})
        EXPECT_EQ(read("B1/C1=>" + kept), kept);
    EXPECT_EQ(read("=1.00000000000001"), "1.00000000000001");
}

TEST(KeptWorkbook, keeps_a_range_of_times_as_text) {
    for (const std::string range : {"6:00-14:00", "0:00-08:00", "18:00-08:00"})
        EXPECT_THAT(read_kept("Id,Duty\nD1,21/05/2027 " + range).source,
                    HasSubstr("duty?: private string"));
}

TEST(KeptWorkbook, has_no_reference_as_a_key) {
    const Choices choices;
    const Table licences{{"Licence no.", "Fee"}, {"L1", "5"}, {"L2", "5"}, {"L3", "5"}};
    const auto propose_first = [&](const char* name, const Table& table, const char* other) {
        return propose(
                   survey_file(make_workbook({{name, table}, {other, licences}}), choices, [] {}),
                   choices)
            .sheets[0];
    };
    for (const auto& invoices : {licences, Table{{"For", "Fee"}, {"L1", "5"}, {"L2", "6"}},
                                 Table{{"Licence no.", "Fee"}, {"L1", "5"}, {"L1", "6"}}}) {
        const auto sheet = propose_first("Invoices", invoices, "Licences");
        EXPECT_TRUE(sheet.number);
        EXPECT_EQ(sheet.columns[0].member.kind, Kind::ref);
        EXPECT_EQ(sheet.key_faults.count, 0U);
    }
    EXPECT_THAT(propose_first("2026", licences, "2027").key, ElementsAre(0));
}

std::string make_ladders(const std::string& extras, const std::string& comments = {}) {
    return sheets::make_xlsx(
        {.sheets = {write_kept_sheet({{"Id", "State"}, {"L1", "good"}, {"L2", "bent"}}) + extras,
                    write_kept_sheet({{"worn"}, {"good"}, {"other"}})},
         .settings =
             "<definedNames><definedName name='States'>B!$A$1:$A$2</definedName></definedNames>",
         .hidden_sheet = 'B',
         .comments = comments});
}

std::string write_list(const std::string& source) {
    return "<dataValidations><dataValidation type='list' sqref='B2 B3:B50'><formula1>" + source +
           "</formula1></dataValidation></dataValidations>";
}

TEST(KeptWorkbook, gives_a_private_column_only_the_values_of_its_confirmed_drop_downs) {
    const auto read = read_kept(make_ladders(write_list("States") + write_list(R"("lost")")),
                                {.takes_drop_downs = true}, 0);
    EXPECT_THAT(read.source, HasSubstr(R"(state?: private string("worn", "good", "lost");)"));
    EXPECT_THAT(read.records, ElementsAre(2));
    EXPECT_EQ(read.notes, "");
}

TEST(KeptWorkbook, takes_all_drop_downs_of_a_column_or_says_that_it_does_not) {
    std::string lists;
    for (std::size_t count = 1; count <= sheets::kColumnDropDownsMax; ++count)
        lists += write_list(fmt::format(R"("good,bent,grade {}")", count));
    const Choices choices{.takes_drop_downs = true};
    EXPECT_THAT(read_kept(make_ladders(lists), choices, 0).source, HasSubstr("grade 16"));
    EXPECT_THAT(read_kept(make_ladders(lists + write_list(R"("lost")")), choices, 0).notes,
                HasSubstr("left behind: State."));
}

TEST(KeptWorkbook, does_not_pair_lists_that_stand_side_by_side) {
    auto second = write_list("B!B2:B9");
    second.replace(second.find("B2 B3:B50"), 9, "C2:C50");
    const auto orders = write_kept_sheet({{"Id", "Size", "Colour"}, {"O1", "Small", "Blue"}}) +
                        write_list("B!A2:A9") + second;
    const auto lists = write_kept_sheet(
        {{"Sizes", "Colours", "Remark"}, {"Small", "Red", "sorted"}, {"Large", "Blue"}});
    const auto read =
        read_kept(sheets::make_xlsx({{orders, lists}}), {.takes_drop_downs = true}, 0);
    EXPECT_THAT(read.source, HasSubstr(R"(size?: private string("Small", "Large"))"));
    EXPECT_THAT(read.source, testing::Not(HasSubstr("sizes")));
}

TEST(KeptWorkbook, makes_a_table_of_a_drop_down_of_people) {
    const auto cases =
        write_kept_sheet({{"Id", "With"}, {"C1", "Bo Berg"}}) + write_list("C!A2:A9");
    const auto file =
        sheets::make_xlsx({{cases, cases, write_kept_sheet({{"Team"}, {"Ann Lee"}, {"Bo Berg"}})}});
    Choices choices{.takes_drop_downs = true};
    const auto list = read_kept(file, choices, 3);
    EXPECT_THAT(list.source, HasSubstr("name: private string"));
    EXPECT_THAT(list.source, testing::Not(HasSubstr("Berg")));
    EXPECT_THAT(list.actions, HasSubstr(R"("name":"Ann Lee")"));
    EXPECT_THAT(propose(survey_file(file, choices, [] {}), choices).order, ElementsAre(3, 0, 1));
    choices.sheets["A/#2"].is_left_out = true;
    EXPECT_THAT(read_kept(file, choices, 0).notes, HasSubstr("left behind: With."));
    choices.other_sheets.columns[1].type = "choice";
    EXPECT_THAT(read_kept(file, choices, 0).source, HasSubstr(R"(("Ann Lee", "Bo Berg"))"));
}

TEST(KeptWorkbook, refers_to_the_table_whose_names_a_drop_down_lists) {
    const Choices choices{.takes_drop_downs = true};
    const auto propose_school = [&](const char* list, const char* third) {
        const auto payments =
            write_kept_sheet({{"Id", "Payer", "Amount", "Copy", "Year"},
                              {"R1", "Ann Lee", "=5", "B2=>Ann Lee", "VLOOKUP(B2,B!B:C,2,0)=>3"},
                              {"R2", "Bo Berg", "=7", "=>Bo Berg", "=>4"}});
        const auto pupils = write_kept_sheet({{"Id", "Child", "Form", "Paid"},
                                              {"P1", "Ann Lee", "=3", "SUMIF(A!B:B,B2,A!C:C)=>5"},
                                              {"P2", "Bo Berg", "=4", "=>7"},
                                              {"P3", third, "=4", "=>0"}});
        const auto file =
            sheets::make_xlsx({.sheets = {payments + write_list(list), pupils},
                               .settings = "<definedNames><definedName "
                                           "name='Kids'>B!$B$2:$B$4</definedName></definedNames>"});
        return propose(survey_file(file, choices, [] {}), choices);
    };
    for (const char* list : {"B!$B$2:$B$4", "Kids"}) {
        const auto school = propose_school(list, "Cy Dahl");
        EXPECT_THAT(school.order, ElementsAre(1, 0)) << list;
        EXPECT_TRUE(lang::compile(school.source)) << school.source;
        EXPECT_THAT(school.source, HasSubstr(R"(title "{id} {child}")"));
        for (const auto& column : {school.sheets[0].columns[3], school.sheets[0].columns[4],
                                   school.sheets[1].columns[3]})
            EXPECT_THAT(column.formula.value().message, testing::EndsWith("whenever it is read."));
    }
    const auto payer = propose_school("B!B2:B4", "Bo Berg").sheets[0].columns[1];
    EXPECT_EQ(payer.type.misfits, 1U);
    EXPECT_EQ(payer.doubt.value().row, 3);
    EXPECT_EQ(payer.doubt.value().remark.code, "repeated_name");
}

TEST(KeptWorkbook, keeps_percentages_as_they_are_shown) {
    for (const auto& file :
         {make_workbook({{"Fees", {{"Id", "Off %"}, {"A", "=0.125 %"}, {"B", "=0"}}}}),
          std::string{"Id;Off\nA;12,5 %\nB;7%\n"}}) {
        const auto read = read_kept(file);
        EXPECT_THAT(read.source, HasSubstr("decimal(2) label \"Off (%)\";"));
        EXPECT_THAT(read.actions, HasSubstr(R"("12.50")"));
        Choices choices;
        choices.other_sheets.columns[1].label = std::string(300, 'x');
        EXPECT_THAT(read_kept(file, choices, 0).actions, HasSubstr(R"("12.50")"));
    }
}

TEST(KeptWorkbook, keeps_the_addresses_of_links) {
    const auto sheet = write_kept_sheet({{"Id", "Manual", "Shop"},
                                         {"L1", "read", "example.org/a", "", "Legend"},
                                         {"L2", R"x(HYPERLINK("https://example.org/b",2)=>2)x"}}) +
                       "<hyperlinks><hyperlink ref='B2' r:id='web' location='top'/>"
                       "<hyperlink ref='C2' r:id='web'/></hyperlinks>";
    const auto read = read_kept(sheets::make_xlsx({.sheets = {sheet}, .comments = " "}));
    EXPECT_THAT(read.header, ElementsAre("Id", "Manual", "Shop", "Manual URL"));
    EXPECT_THAT(read.actions,
                HasSubstr(R"("manual":"read","manual_url":"https://example.org/a#top")"));
    EXPECT_THAT(read.actions, HasSubstr("https://example.org/b"));
    EXPECT_EQ(read.notes, "These cells are outside the table, and are left out: E2.\n");
}

TEST(KeptWorkbook, has_its_units_in_the_labels) {
    const auto file = make_workbook(
        {{"Fees", {{"Id", "Fee", "Weight", "Load in kg"}, {"F1", "=-5000 $", "=3 g", "=2 kg"}}}});
    for (const char* line :
         {"decimal(2) label \"Fee ($)\";", "\"Weight (g)\"", "load_in_kg?: private int;"})
        EXPECT_THAT(read_kept(file).source, HasSubstr(line));
}

TEST(KeptWorkbook, gives_an_unconfirmed_drop_down_only_to_a_public_column) {
    const std::string extension =
        "<extLst><ext><x:dataValidations><x:dataValidation "
        "type='list'><x:formula1><x:f>B!A1:A2</x:f></x:formula1><x:sqref>B:B</x:sqref></"
        "x:dataValidation></x:dataValidations></ext></extLst>";
    for (const auto& list : {write_list(R"("worn, good")"), write_list("'B'!$A$1:$A$2"),
                             write_list("States"), extension})
        EXPECT_THAT(read_kept(make_ladders(list), true).source,
                    HasSubstr(R"(state?: string("worn", "good", "bent");)"))
            << list;
    for (const auto& read : {read_kept(make_ladders(extension)),
                             read_kept(make_ladders(write_list("INDIRECT(A2)")), true),
                             read_kept(make_ladders(write_list("Gone!A1:A2")), true)}) {
        EXPECT_THAT(read.source, testing::Not(HasSubstr("good")));
        EXPECT_THAT(read.notes, HasSubstr("drop-downs are left behind: State."));
    }
}

TEST(KeptWorkbook, lists_what_is_left_behind) {
    const auto file = make_ladders(
        "<conditionalFormatting sqref='?'/><hyperlinks><hyperlink ref='B2'/></hyperlinks>"
        "<dataValidations><dataValidation type='textLength' sqref='A2:A9'/></dataValidations>",
        "<commentList><comment ref='B3'><text><t>Secret</t></text></comment></commentList>");
    EXPECT_EQ(read_kept(file).notes, "Comments are left behind: 1 (B3).\n"
                                     "The addresses of links are left behind: 1 (B2).\n"
                                     "Validation rules are left behind: 1 (A2).\n"
                                     "Conditional formats are left behind: 1.\n");
}

}  // namespace

}  // namespace design
