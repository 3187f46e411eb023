// SPDX-License-Identifier: Apache-2.0
// The picture of a sheet, and what the user can choose in it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"
#include "tables/import_file.hpp"

namespace design {

namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* kTwoLists = "Singer,May,June\nAnsa Rell,y,n\nBero Tamm,n,y\nCila Voss,y,y\n\n"
                                  "Fees paid,,\nAnsa Rell,n,n\nBero Tamm,y,y\nCila Voss,n,y\n";

Choices choose_rows(SheetChoices chosen) {
    return {.title = "Club",
            .sheets = {{"", std::move(chosen)}},
            .keeps_doubtful_rows = true,
            .wants_pictures = true};
}

std::vector<SheetSurvey> survey_with(const std::string& file, SheetChoices chosen = {}) {
    return survey_file(file, choose_rows(std::move(chosen)), [] {});
}

std::string write_source_with(const std::string& file, const SheetChoices& chosen = {}) {
    return propose(survey_with(file, chosen), choose_rows(chosen)).source;
}

/// Returns a sign for each row: Header, Record, Column or `-`, with `?` for a doubt.
std::string write_roles(const tables::SheetPicture& picture) {
    std::string roles;
    for (const auto& row : picture.rows) {
        if (row.folded > 0) roles += fmt::format("[{}]", row.folded);
        if (row.marks.empty()) roles += '.';
        for (const auto& mark : row.marks) {
            roles += std::string_view{"RHC-"}.at(static_cast<std::size_t>(mark.role));
            if (mark.doubt) roles += '?';
        }
    }
    return roles;
}

client::ArgumentFields make_any_fields() {
    return {"add",
            *base::parse_json(R"({"additionalProperties":false,"properties":{},"type":"object"})")};
}

std::vector<std::string> list_imported(const std::string& file, const SheetSurvey& survey) {
    const tables::ImportFile read{file, make_any_fields(), survey.import};
    std::vector<std::string> rows{fmt::format("{}", fmt::join(read.header(), ","))};
    for (std::size_t index = 0; index < read.size(); ++index)
        rows.push_back(fmt::format("{}", fmt::join(read.cells(index), ",")));
    return rows;
}

std::string write_long_list(int records, int odd_one = 0) {
    std::string file = "Card,Fee,Gift\n";
    for (int row = 2; row < records + 2; ++row)
        file += row == odd_one ? "Total,5,7\n" : fmt::format("K-{},{},{}\n", row, row % 9, row % 7);
    return file;
}

TEST(SheetPicture, marks_titles_headers_records_and_doubts) {
    const auto surveys = survey_with(
        "Marks 2026,,\nStudent,Essay A,Essay B\nAnsa Rell,60,55\nBero Tamm,63,57\nCila Voss,66,59\n"
        "Dano Wirt,69,61\nHand in by,2026-10-05,2026-10-12\n");
    EXPECT_EQ(write_roles(*surveys[0].picture), ".HRRRRR?");
    EXPECT_THAT(surveys[0].picture->rows[2].cells, ElementsAre("Ansa Rell", "60", "55"));
    EXPECT_EQ(write_roles(*survey_with("Id,Marks,\n,May,June\nA1,1,2\nA2,3,5\n")[0].picture),
              "HHRR");
}

TEST(SheetPicture, folds_only_the_plain_stretches_of_a_long_sheet) {
    EXPECT_EQ(survey_with(write_long_list(199))[0].picture->rows.size(), 200U);
    EXPECT_EQ(write_roles(*survey_with(write_long_list(999, 500))[0].picture),
              "HRRRR[493]R-?R[494]RRRRR");
    EXPECT_THAT(write_roles(*survey_with(write_long_list(999), {.unfolded_rows = {5}})[0].picture),
                testing::EndsWith(std::string(204, 'R') + "[790]RRRRR"));
}

TEST(SheetPicture, has_a_limit_if_there_are_gaps_everywhere) {
    std::string file = "Card,Fee\n";
    for (int row = 0; row < 3'000; ++row) file += fmt::format("K-{},4\n\n", row);
    const auto picture = survey_with(file)[0].picture;
    EXPECT_LT(picture->rows.size(), tables::kPicturedRowsMax + 20);
    EXPECT_EQ(picture->rows.back().number, 6'000);
}

TEST(SheetPicture, keeps_rows_after_the_end_only_for_a_user_who_sees_it) {
    const std::string file = "Name,Hours,Pay\nAnna Berg,3,23\nTom Fuchs,7,41\nLea Roth,2,17\n"
                             "Jan Vogel,9,58\n\nPlan,45,320\n";
    EXPECT_EQ(write_roles(*survey_with(file)[0].picture), "HRRRRR?");
    EXPECT_EQ(survey_file(file, {}, [] {})[0].rows, 4U);
}

TEST(SheetPicture, is_part_of_an_import_only_if_that_leaves_something_out) {
    const auto draw = [](const std::string& file, const char* kept = "") {
        const auto picture =
            tables::ImportFile{
                file, make_any_fields(), {.kept_rows = kept, .unfolded_rows = std::set<int>{}}}
                .draw();
        return picture ? write_roles(*picture) : "none";
    };
    const std::string dues = "Item,Cost\nPaint,14\nBrush,3\n";
    EXPECT_EQ(draw(dues), "none");
    EXPECT_EQ(draw("Costs,\n" + dues + "Total,17\n"), ".HRR-");
    EXPECT_EQ(draw(dues + "Total,17\n", "4"), "HRRR");
}

TEST(NewTable, has_the_header_above_it_and_its_heading_as_a_name) {
    const auto surveys = survey_with(kTwoLists, {.new_tables = {6}});
    ASSERT_EQ(surveys.size(), 2U);
    EXPECT_EQ(write_roles(*surveys[0].picture), "HRRR-RRR");
    EXPECT_THAT(list_imported(kTwoLists, surveys[0]), testing::SizeIs(4));
    EXPECT_THAT(list_imported(kTwoLists, surveys[1]),
                ElementsAre("Singer,May,June", "Ansa Rell,n,n", "Bero Tamm,y,y", "Cila Voss,n,y"));
    EXPECT_THAT(write_source_with(kTwoLists, {.new_tables = {6}}),
                HasSubstr("collection fees_paid"));
}

TEST(NewTable, takes_a_header_of_its_own) {
    const std::string file = "Boat,Seats\nHeron,1\nOtter,2\nDoor,Keys\nGate,2\nShed,5\n";
    const auto surveys = survey_with(file, {.new_tables = {1, 4, 99}});
    ASSERT_EQ(surveys.size(), 2U);
    EXPECT_THAT(list_imported(file, surveys[1]), ElementsAre("Door,Keys", "Gate,2", "Shed,5"));
}

TEST(Headings, become_a_private_column_of_the_records_below_them) {
    const auto surveys = survey_with(kTwoLists, {.headings = {6}});
    EXPECT_EQ(write_roles(*surveys[0].picture), "HRRRCRRR");
    const auto rows = list_imported(kTwoLists, surveys[0]);
    EXPECT_EQ(rows[0], "Singer,May,June,Heading");
    EXPECT_THAT(rows[3], testing::StartsWith("Cila Voss,y,y"));
    EXPECT_EQ(rows[4], "Ansa Rell,n,n,Fees paid");
    EXPECT_THAT(write_source_with(kTwoLists, {.headings = {6}}),
                AllOf(HasSubstr("heading?: private string"), testing::Not(HasSubstr("Fees"))));
    EXPECT_THROW((tables::ImportFile{kTwoLists, make_any_fields(), {.headings = "5"}}),
                 tables::ImportError);
}

TEST(EmptyColumns, are_numbers_if_a_formula_adds_them_up) {
    const auto file = make_workbook({{"Shifts",
                                      {{"Helper", "Week 1", "Week 2", "Shifts", "Tips", "Note"},
                                       {"Ansa Rell", "=2", "", "SUM(B2:C2)=>2"},
                                       {"Bero Tamm", "=3", "", "SUM(B3:C3)=>3"},
                                       {"Cila Voss", "=7", "", "SUM(B4:C4)=>7"},
                                       {"Total", "SUM(B2:B4)=>12", "", "", "SUM(E2:E4)=>0"}}}});
    EXPECT_THAT(write_source_with(file),
                AllOf(HasSubstr("week_2?: private int"), HasSubstr("derived shifts"),
                      HasSubstr("tips?: private decimal"), HasSubstr("note?: private string")));
}

}  // namespace

}  // namespace design
