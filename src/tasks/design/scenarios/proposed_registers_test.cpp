// SPDX-License-Identifier: Apache-2.0
// Registers what is proposed for a file, imports it, and goes on working with it.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "design/proposal.hpp"
#include "design/workbook_fixture.hpp"
#include "tables/import.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

Proposal propose_club(const std::string& file, Choices choices) {
    choices.title = "Club";
    return propose(survey_file(file, choices, [] {}), choices);
}

std::vector<std::string> list_question_codes(const Proposal& proposal) {
    std::vector<std::string> codes;
    for (const auto& sheet : proposal.sheets)
        for (const auto& question : sheet.questions) codes.push_back(question.remark.code);
    return codes;
}

class ProposedClub {
  public:
    explicit ProposedClub(const std::string& file, const Choices& choices = {})
        : proposal{propose_club(file, choices)},
          node_{{.source = proposal.source, .users = {{"alice", list_roles()}}}} {
        for (const auto index : proposal.order) {
            const auto& sheet = proposal.sheets[index];
            for (const auto& row : clerk().import_table(sheet.collection, file, {}, sheet.import))
                EXPECT_EQ(row.fault.value_or(tables::Remark{}).message, "") << row.number;
        }
    }

    [[nodiscard]] const test_node::User& clerk() const { return node_.user("alice"); }

    Proposal proposal;

  private:
    [[nodiscard]] std::set<std::string> list_roles() const {
        std::set<std::string> roles{"clerk"};
        for (const auto index : proposal.order)
            roles.insert("reads_" + proposal.sheets[index].collection);
        return roles;
    }

    test_node::TestNode node_;
};

std::string make_two_classes() {
    return make_workbook({{"5a",
                           {{"Nr", "Pupil", "Mark"},
                            {"=1", "Ann Lee", "=2"},
                            {"=2", "Bo Berg", "=3"},
                            {"=3", "Cy Dahl", "=1"}}},
                          {"5b",
                           {{"Marks of 5b"},
                            {"", "nr", "Pupil", "Mark"},
                            {"", "=1", "Ida Pohl", "=4"},
                            {"", "=2", "Max Ebert", "=1"},
                            {"", "=2", "Lea Kraft", "=2"},
                            {"", "", "Average", "AVERAGE(D3:D5)=>2.3"}}}});
}

TEST(Siblings, share_their_numbers_by_chance) {
    const auto proposal = propose_club(make_two_classes(), {});
    EXPECT_THAT(proposal.source, AllOf(HasSubstr("collection sheet_5b"), Not(HasSubstr("ref "))));
    EXPECT_THAT(list_question_codes(proposal), ElementsAre("sibling_sheets"));
    EXPECT_EQ(proposal.sheets[1].key_faults.same_as, 4);
}

TEST(Siblings, become_one_table_of_their_records_on_request) {
    const ProposedClub club{make_two_classes(), {.sheets = {{"5b", {.joins_siblings = true}}}}};
    ASSERT_THAT(club.proposal.order, ElementsAre(2));
    EXPECT_EQ(
        club.clerk().export_table(club.proposal.sheets[2].collection, {"sheet", "nr", "pupil"}),
        "sheet,nr,pupil\n5a,1,Ann Lee\n5a,2,Bo Berg\n5a,3,Cy Dahl\n"
        "5b,1,Ida Pohl\n5b,2,Max Ebert\n5b,2,Lea Kraft\n");
    EXPECT_THAT(club.proposal.source, HasSubstr("sheet?: private string"));
    EXPECT_THAT(club.proposal.sheets[1].notes.back().remark.message, HasSubstr("left out: 6."));
    const auto other = make_workbook({{"5a", {{"Nr", "Pupil", "Mark"}, {"=1", "Ann", "=2"}}},
                                      {"5b", {{"Title"}, {"", "Nr", "Mark", "Pupil"}}}});
    EXPECT_THAT(
        [&] {
            club.clerk().import_table(club.proposal.sheets[2].collection, other, {},
                                      club.proposal.sheets[2].import);
        },
        testing::ThrowsMessage<tables::ImportError>(HasSubstr("5b has other columns")));
}

TEST(Siblings, can_refer_to_each_other_by_another_column) {
    const auto file =
        make_workbook({{"Plans", {{"ID", "Follows"}, {"P-1"}, {"P-2"}}},
                       {"Works", {{"ID", "Follows"}, {"W-1", "P-2"}, {"W-2", "P-2"}}}});
    EXPECT_THAT(propose_club(file, {}).source, HasSubstr("follows?: ref plans"));
}

TEST(Siblings, keep_their_links_and_get_the_rows_that_are_added_later) {
    const auto make_file = [](const Table& later) {
        Table first{{"Invoice", "Payer"}, {"R-1", "Ann Lee"}, {"R-2", "Bo Berg"}};
        first.insert(first.end(), later.begin(), later.end());
        const Table second{{"Invoice", "Payer"},
                           {"R-3", R"x(HYPERLINK("https://example.org/cy","Cy")=>Cy)x"}};
        return make_workbook({{"2026", first}, {"2027", second}});
    };
    const Choices choices{.other_sheets = {.joins_siblings = true}, .finds_keys_by_values = true};
    const ProposedClub club{make_file({}), choices};
    const auto& joined = club.proposal.sheets.at(2);
    club.clerk().import_table(joined.collection, make_file({{"R-4", "Ida Pohl"}}), {},
                              {.sheet = joined.import.sheet});
    EXPECT_EQ(club.clerk().export_table(joined.collection, {"invoice", "payer_url"}),
              "invoice,payer_url\nR-1,\nR-2,\nR-3,https://example.org/cy\nR-4,\n");
}

TEST(DoubtfulReference, may_be_a_count_or_the_same_people_in_another_month) {
    const Table rooms{{"No", "Floor"}, {"=1", "top"}, {"=2", "ground"}};
    const Table guests{{"Name", "Rooms"}, {"Ann Lee", "=1"}, {"Bo Berg", "=2"}, {"Cy Dahl", "=1"}};
    const Table april{
        {"Name", "Hours", "Team", "Note"}, {"Ann Lee", "=1", "A", "x"}, {"Bo Berg", "=2", "A"}};
    const Table may{{"Name", "Team", "Hours"}, {"Ann Lee", "A", "=4"}, {"Ann Lee", "A", "=2"}};
    for (const auto& file : {make_workbook({{"Rooms", rooms}, {"Guests", guests}}),
                             make_workbook({{"April", april}, {"May", may}})}) {
        const auto proposal = propose_club(file, {});
        EXPECT_THAT(proposal.source, AllOf(HasSubstr("name?: private"), Not(HasSubstr("ref "))));
        EXPECT_THAT(list_question_codes(proposal), ElementsAre("doubtful_reference"));
    }
}

TEST(DoubtfulReference, is_a_question_whose_answer_is_no) {
    const auto make_file = [](const std::string& header, int first) {
        const auto number = [first](int at) { return fmt::format("={}", first + at); };
        return make_workbook(
            {{"Rowers", {{header, "Name"}, {number(0), "Ann Lee"}, {number(1), "Bo Berg"}}},
             {"Trips",
              {{"Lake", header},
               {"Eder", number(1)},
               {"Eder", number(1)},
               {"Eder", number(1)},
               {"Eder", number(0)}}}});
    };
    for (const auto& file : {make_file("Nr", 1), make_file("Card ID", 1), make_file("Nr", 1001)}) {
        const auto proposal =
            propose_club(file, {.sheets = {{"Rowers", {.columns = {{0, {.is_key = true}}}}}}});
        EXPECT_THAT(proposal.source, AllOf(HasSubstr("trips"), Not(HasSubstr("ref "))));
        EXPECT_THAT(list_question_codes(proposal), ElementsAre("doubtful_reference"));
    }
    const auto answered = propose_club(
        make_file("Nr", 1), {.sheets = {{"Trips", {.columns = {{1, {.type = "ref:1"}}}}}}});
    EXPECT_THAT(answered.source, HasSubstr("nr?: ref rowers"));
    EXPECT_THAT(list_question_codes(answered), IsEmpty());
    for (const auto& file : {make_file("Rower no", 1), make_file("Badge no", 1001)})
        EXPECT_THAT(propose_club(file, {}).source, HasSubstr(": ref rowers"));
}

TEST(SeriesAsKey, is_continued_by_the_next_record_and_exported_in_its_order) {
    Table plots{{"Nr", "Tenant", "Next"}};
    for (int number = 1; number <= 11; ++number)
        plots.push_back({fmt::format("={}", number), "Ann Lee",
                         fmt::format("A{}+1=>{}", number + 1, number + 1)});
    const ProposedClub club{
        make_workbook(
            {{"Plots", plots},
             {"Dues",
              {{"Demand", "Plot", "Fee"}, {"RB-998", "=2", "=30"}, {"RB-999", "=11", "=31"}}}}),
        {.finds_keys_by_values = true}};
    club.clerk().submit(R"([{"action":"create_due","record":{"plot":"2"}},
                            {"action":"create_plot","record":{}}])");
    EXPECT_EQ(club.clerk().export_table("dues", {"demand", "plot"}),
              "demand,plot\nRB-998,2\nRB-999,11\nRB-1000,2\n");
    EXPECT_THAT(
        club.clerk().export_table("plots", {"nr", "next"}),
        AllOf(testing::StartsWith("nr,next\n1,2\n2,3\n"), testing::EndsWith("\n11,12\n12,13\n")));
}

TEST(Amounts, keep_their_currency_in_the_label_and_take_decimals) {
    const ProposedClub club{"Item;Worth;Fee (USD);Paid on\nBench;1.240,00 €;5;-\n"
                            "Shelf;-89,90 €;7;–\nDesk;€ 15;9;2027-03-01\n"};
    EXPECT_THAT(club.proposal.source,
                AllOf(HasSubstr("worth?: private decimal(2) label \"Worth (€)\""),
                      HasSubstr("fee_usd?: private decimal(2) label \"Fee (USD)\";"),
                      HasSubstr("paid_on?: private date")));
    const auto& name = club.proposal.sheets[0].collection;
    EXPECT_EQ(club.clerk().export_table(name, {"worth", "paid_on"}),
              "worth,paid_on\n1240.00,\n-89.90,\n15.00,2027-03-01\n");
    const auto rows = club.clerk().import_table(name, "no;worth\n1;$12.50\n2;12,50 EUR\n");
    EXPECT_TRUE(rows.at(0).fault.has_value()) << "dollars are no euros";
    EXPECT_FALSE(rows.at(1).fault.has_value());
    const ProposedClub signs{"Item;Worth\nBench;($3.50)\nShelf;\u2212$2\nDesk;$ 12.-\n"};
    EXPECT_EQ(signs.clerk().export_table(name, {"worth"}), "worth\n-3.50\n-2.00\n12.00\n");
    EXPECT_THAT(propose_club("Item,Worth\nBench,$5\nDesk,£7\nLamp,$9\n", {}).source,
                HasSubstr("worth?: private string"));
}

}  // namespace

}  // namespace design
