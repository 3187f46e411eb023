// SPDX-License-Identifier: Apache-2.0
// Tests a second workbook through the service of the node, and imports it.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/sealing.hpp"
#include "design/service.hpp"
#include "design/workbook_fixture.hpp"
#include "sheets/sheet_fixture.hpp"
#include "tables/remark.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

class SecondWorkbook : public testing::Test {
  protected:
    SecondWorkbook() { node.user("alice").import_table("people", test_node::make_people_csv(12)); }

    /// Returns the proposal or the refusal.
    [[nodiscard]] Json request(const std::string& file,
                               const std::string& choices = R"({"add_to":"club","title":"Boats"})",
                               const std::string& user = "founder") const {
        const auto& caller = node.user(user);
        const auto response = serve_proposal(
            {caller.node, {}, caller.wallet(), choices + '\n' + file, [](std::string_view) {}});
        return client::members_of(base::parse_json(response.body).value()).front().value;
    }
    static std::string source_of(const Json& proposal) {
        return client::text_of(proposal, "source");
    }
    void add(const std::string& file) const {
        admin.register_source(source_of(request(file)));
        admin.submit('[' + base::write_json(client::give_roles_action(admin.wallet(), {"clerk"})) +
                     ']');
    }

    test_node::TestNode node;
    const test_node::User& admin = node.user("founder");
};

TEST_F(SecondWorkbook, refers_to_the_register_by_key_and_by_name_and_can_be_erased) {
    admin.change_register("club", {{"people", RenameColumn{"name", "Called"}}});
    const auto before = client::text_of(admin.node.get("/v1/contracts/club"), "source");
    const auto people = admin.export_table("people");
    const std::string boats = "Skipper,Payer,Berth\nPerson 7,P0002,North\nPerson 3,P0002,South\n";
    const auto source = source_of(request(boats));
    EXPECT_THAT(source,
                testing::StartsWith("contract club version 3" + before.substr(before.find(';'))));
    EXPECT_THAT(source, testing::EndsWith(R"(collection boats keep history 10 years {
    key no: number label "No.";
    skipper?: ref people;
    payer?: ref people;
    berth?: private string(1..100);
    create, update, delete by clerk;
    erase by officer;
}
)"));
    add(boats);
    admin.import_table("boats", boats);
    EXPECT_EQ(admin.export_table("people"), people);
    // All data follows the references to a person in this way.
    const auto list_berths = [&] {
        return base::write_json(admin.node.get_signed_in("/v1/private/boats?refers.skipper=P0007"));
    };
    EXPECT_THAT(list_berths(), testing::AllOf(HasSubstr("North"), Not(HasSubstr("South"))));
    node.user("bob").submit(R"([{"action":"erase_boat","no":1,"erased":["berth"]}])");
    EXPECT_THAT(list_berths(), Not(HasSubstr("North")));
}

TEST_F(SecondWorkbook, matches_only_the_names_that_the_caller_may_read) {
    const auto proposal =
        request("Skipper,Payer\nPerson 7,P0002\n", R"({"add_to":"club"})", "carol");
    EXPECT_THAT(source_of(proposal), HasSubstr("skipper?: private string"));
    EXPECT_THAT(source_of(proposal), HasSubstr("payer?: ref people"));
    EXPECT_THAT(base::write_json(proposal), HasSubstr("unread_names"));
}

TEST_F(SecondWorkbook, takes_free_names_stated_choices_and_the_contract_to_which_it_refers) {
    admin.register_source(R"(contract yard version 1;
        const REGISTER_CONTRACTS = "yard, club";
        const REGISTER_TABLES = "boats, people";
        collection boats { key id: string(1..9); create by admin; })");
    const auto file = make_workbook({{"Boats", {{"Id", "People"}, {"B1", "P0001"}}},
                                     {"People", {{"Id", "Age"}, {"X1", "7"}}},
                                     {"Town", {{"Id", "Age"}, {"T1", "7"}}}});
    const auto source =
        source_of(request(file, R"({"add_to":"yard","role":"bosun","history":false})"));
    for (const char* part : {"contract club ", "boats_2 label \"Boats\" {", "collection people_2",
                             "town_2", "by bosun;\n    erase by officer;"})
        EXPECT_THAT(source, HasSubstr(part));
    admin.register_source(source);
}

TEST_F(SecondWorkbook, makes_no_second_table_of_the_people_in_a_drop_down) {
    const auto sheet = write_kept_sheet({{"Id", "Owner"}, {"B1", "Person 7"}}) +
                       "<dataValidations><dataValidation type='list' sqref='B2:B9'><formula1>"
                       "\"Person 3,Person 7\"</formula1></dataValidation></dataValidations>";
    const auto proposal =
        request(sheets::make_xlsx({{sheet}}), R"({"add_to":"club","drop_downs":true})");
    EXPECT_THAT(source_of(proposal), HasSubstr("owner?: ref people"));
    EXPECT_EQ(client::list_of(proposal, "sheets").size(), 1U);
}

TEST_F(SecondWorkbook, takes_no_amount_for_a_running_number) {
    const std::string boats = "Berth,Fee\nNorth,4\nSouth,5\n";
    add(boats);
    admin.import_table("boats", boats);
    EXPECT_THAT(
        source_of(request("Boat no.,Boat fee\n1,2\n2,1\n", R"({"add_to":"club","title":"Sails"})")),
        HasSubstr("boat_no?: ref boats label \"Boat no.\";\n    boat_fee?: private int;"));
}

TEST_F(SecondWorkbook, follows_a_register_of_organisations_that_has_no_records) {
    admin.register_source(R"(contract yard version 1;
        collection sheds owned { key id: string(1..9); name: private(owner) string(1..9);
                                 create, update by admin, clerk; })");
    const auto source =
        source_of(request("Id,Berth\nB1,North\n", R"({"add_to":"yard","title":"Boats"})"));
    for (const char* part :
         {"boats owned, keep history {", "berth?: private(owner) ", "delete by admin, clerk;"})
        EXPECT_THAT(source, HasSubstr(part));
}

TEST_F(SecondWorkbook, says_that_the_contract_is_missing_or_has_no_room) {
    for (const std::string name : {"other", "../status"})
        EXPECT_EQ(client::text_of(request("Id\n1\n", R"({"add_to":")" + name + "\"}"), "code"),
                  "no_register");
    Table wide(2);
    for (int column = 0; column < 70; ++column) {
        wide[0].push_back(fmt::format("Reading at the gauge {}", column));
        wide[1].emplace_back("=1.5");
    }
    const auto proposal =
        request(make_workbook({{"A", wide}}),
                R"({"add_to":"club","sheets":[{"name":"A","columns":[{"index":0,"label":"B"}]}]})");
    EXPECT_EQ(base::loose::part_or_null(proposal, {"obstacle", "code"}), Json{"no_room"});
    EXPECT_EQ(source_of(proposal), "");
}

TEST_F(SecondWorkbook, can_be_imported_again_although_only_its_key_is_required) {
    const std::string boats = "Boat\nBoat no.,Berth,Fee\nB1,North,4\nB2,South,5\n";
    add(boats);
    admin.import_table("boats", boats);
    node.user("bob").submit(R"([{"action":"erase_boat","boat_no":"B2","erased":["berth"]}])");
    const auto rows = admin.import_table("boats", boats + "B3,,2\nTotal,,12\nSource: the office\n");
    using enum tables::RowStatus;
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_EQ(rows[0].status, unchanged);
    EXPECT_EQ(rows[1].status, faulty) << "It would bring erased values back.";
    EXPECT_EQ(rows[2].status, added);
}

TEST_F(SecondWorkbook, gets_no_false_record_although_no_column_is_required) {
    const std::string boats = "Berth\nBerth,Fee\nNorth,4\nSouth,5\nTotal,9\nSource: the office\n";
    add(boats);
    EXPECT_THROW(admin.import_table("boats", "Colour,Size\nRed,4\n"), tables::ImportError);
    for (int day = 1; day <= 2; ++day) {
        EXPECT_EQ(admin.import_table("boats", boats).size(), 2U);
        EXPECT_THAT(admin.export_table("boats", {"berth"}), "berth\nNorth\nSouth\n");
    }
}

}  // namespace

}  // namespace design
