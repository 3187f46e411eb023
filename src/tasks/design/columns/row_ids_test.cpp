// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"

namespace design {

namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

Proposal propose_titled(const std::string& title, const std::string& file,
                        std::optional<bool> has_number = {}) {
    const Choices choices{.title = title,
                          .other_sheets = {.header_row = 1, .has_number = has_number}};
    return propose(survey_file(file, choices, [] {}), choices);
}

/// Returns the label of the key, or nothing for a running number.
std::string name_proposed_key(const std::string& title, const std::string& file) {
    const auto sheet = propose_titled(title, file).sheets[0];
    EXPECT_TRUE(sheet.questions.empty() && !sheet.has_doubtful_key) << file;
    return sheet.number ? "" : sheet.columns[sheet.key.at(0)].member.label;
}

TEST(RowIds, are_no_names_amounts_or_personal_numbers) {
    for (const char* file :
         {"Name,Team\nAnn Lee,A\nBo Berg,A\n", "Member,Team\nANN,A\nBO,A\n",
          "ID,Team\nann.lee,A\nbo.berg,A\n", "Key holder,Team\nUte,A\nRaj,A\n",
          "User ID,Team\na1@example.org,A\nb2@example.org,A\n", "Gross pay,Team\n3120,A\n2875,A\n",
          "No. of boats,Team\n1,A\n2,A\n", "Team,Number\nA,12\nA,5\n",
          "Phone no.,Team\n4711,A\n4712,A\n", "Passport no.,Team\nC01X,A\nC02X,A\n",
          "Name,Street,House no.\nAnn,Quay,4\nBo,Quay,9\n"})
        EXPECT_EQ(name_proposed_key("Members", file), "") << file;
    EXPECT_EQ(name_proposed_key("Wages", "Wage,Grade\n3120,A\n2875,B\n"), "");
}

TEST(RowIds, are_not_those_of_other_things) {
    const char* fees = "Licence no,Fee\nL1,5\nL2,6\n";
    for (const char* title : {"Invoices", "Licence fees 2027", "Rechnungen"})
        EXPECT_EQ(name_proposed_key(title, fees), "") << title;
    EXPECT_EQ(name_proposed_key("Sheet1", "Licence no,Amount\nL1,5\nL2,6\n"), "");
    EXPECT_EQ(name_proposed_key("Checks", "Licence no,On\nL1,2027-03-01\nL2,2027-03-02\n"), "");
    EXPECT_EQ(name_proposed_key("Dog licences 2027", fees), "Licence no");
    for (const char* title : {"Invoices", "Sheet1"})
        EXPECT_EQ(name_proposed_key(title, "Licence no,Invoice no\nL1,7\nL2,9\n"), "Invoice no");
}

TEST(RowIds, are_known_by_their_header_or_their_form) {
    for (const std::string header : {"#", "ID", "Lfd. Nr.", "Mitgliedsnummer", "PersonID"})
        EXPECT_EQ(name_proposed_key("Mitglieder", header + ",Name\n17,Ann\n4,Bo\n"), header);
    EXPECT_EQ(name_proposed_key("Readings", "Keeper,Hive no.\nAnn,H1\nBo,H2\n"), "Hive no.");
    EXPECT_EQ(name_proposed_key("Payments", "Receipt no.,Paid\n7,2027-03-01\n"), "Receipt no.");
    EXPECT_EQ(name_proposed_key("Stock", "Part,Count\nP-01,3\nP-07,3\n"), "Part");
    EXPECT_EQ(name_proposed_key("Invoices", "Invoice,Net\n1001,3\n1002,3\n"), "Invoice");
}

TEST(RowIds, are_not_needed_for_a_reference_by_name) {
    const auto file =
        make_workbook({{"Lockers", {{"Member", "Floor"}, {"Bo Berg", "1"}}},
                       {"Visits", {{"Who", "Hours"}, {"Bo Berg", "1"}, {"Bo Berg", "2"}}},
                       {"Members", {{"Name", "Team"}, {"Ann Lee", "A"}, {"Bo Berg", "A"}}}});
    for (const char* line : {"name?: private string", "member?: ref members", "who?: ref members"})
        EXPECT_THAT(propose_titled("Club", file).source, testing::HasSubstr(line));
}

/// Returns the source, and then the codes of the questions.
std::string propose_keys(const std::string& file, bool by_values, const SheetChoices& chosen = {}) {
    const Choices choices{
        .title = "Members", .other_sheets = chosen, .finds_keys_by_values = by_values};
    const auto proposal = propose(survey_file(file, choices, [] {}), choices);
    auto text = proposal.source;
    for (const auto& sheet : proposal.sheets)
        for (const auto& question : sheet.questions) text += '?' + question.remark.code;
    return text;
}

TEST(RowIds, are_no_long_and_sparse_numbers_unless_the_user_agrees) {
    for (const std::string cells :
         {"Personnummer,Name\n010100-0011,Ann\n150300-0027,Bo\n280700-0035,Cy\n",
          "AHV-Nr.,Name\n756.0000.1111.01,Ann\n756.0000.9999.02,Bo\n",
          "WhatsApp No,Name\n5550001234,Ann\n5550098765,Bo\n",
          "Aadhaar No,Name\n000011112222,Ann\n"})
        for (const bool by_values : {false, true}) {
            EXPECT_THAT(propose_keys(cells, by_values),
                        AllOf(HasSubstr("key no: number"), EndsWith("?personal_key")))
                << cells;
            EXPECT_THAT(propose_keys(cells, by_values, {.columns = {{0, {.is_key = true}}}}),
                        AllOf(ContainsRegex("key [a-z_]+: string"), Not(HasSubstr("?personal"))));
        }
    EXPECT_THAT(propose_keys("ID,Name\nM-2026-0017,Ann\nM-2026-0340,Bo\n", false),
                HasSubstr("key id: string"));
}

TEST(RowIds, are_a_dense_series_if_the_values_decide) {
    const std::string dues =
        "Day,Krav\n2027-03-01,RB-2041\n2027-03-01,RB-2042\n2027-03-02,RB-2044\n";
    EXPECT_THAT(propose_keys(dues, true), HasSubstr(R"(key krav: number "RB-{0}";)"));
    EXPECT_THAT(propose_keys(dues, false), HasSubstr("krav?: private string"));
    EXPECT_THAT(propose_keys("Löpnr,Name\n7,Ann\n8,Bo\n", true), HasSubstr("key lopnr: number "));
    EXPECT_THAT(propose_keys("Nr,Name\n2026/40,Ann\n2026/41,Bo\n2027/1,Cy\n", true),
                HasSubstr(R"(key nr: number "{year}/{0}";)"));
    EXPECT_THAT(propose_keys("Name,Boats\nAnn Lee,3\nBo Berg,4\n", true),
                AllOf(HasSubstr("boats?: private int"), Not(HasSubstr("_key"))));
    for (const char* file :
         {"Born,Name\n2011,Ann\n2012,Bo\n", "SSN,Name\n900-00-0001,Ann\n900-00-0002,Bo\n"})
        EXPECT_THAT(propose_keys(file, true), EndsWith("?possible_key")) << file;
    EXPECT_THAT(propose_keys("ID,Name\nK0,Ann\nK1,Bo\nK2,Cy\n", true), HasSubstr("key id: string"));
    EXPECT_THAT(propose_keys("ID,Name\nK17,Ann\nK940,Bo\n", true),
                AllOf(HasSubstr("id?: private string"), EndsWith("?possible_key")));
}

TEST(RowIds, need_an_answer_if_other_sheets_could_refer_to_them) {
    const auto file =
        make_workbook({{"Members", {{"Member no", "Name"}, {"=17", "Ann"}, {"=940", "Bo"}}},
                       {"Dues", {{"Member no", "Fee"}, {"=17", "=5"}, {"=17", "=6"}}}});
    EXPECT_EQ(propose_keys(file, true), "?possible_key");
}

TEST(RowIds, leave_a_doubt_if_the_user_declines_a_running_number) {
    EXPECT_TRUE(propose_titled("Members", "Name\nAnn\nBo\n", false).sheets[0].has_doubtful_key);
}

}  // namespace

}  // namespace design
