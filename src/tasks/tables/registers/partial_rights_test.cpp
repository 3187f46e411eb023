// SPDX-License-Identifier: Apache-2.0
// Tests the tasks of people who may read or change only a part of the usual register.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "tables/registers/typed_action.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using base::Json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

namespace {

class PartialRights : public testing::Test {
  protected:
    /// The register gets its rights when it has records.  P0001 is a rower, and P0002 a sailor.
    PartialRights() {
        node.user("alice").import_table("people", test_node::make_people_csv(2));
        auto source = replace(test_node::kUsualSource, "version 1", "version 2");
        node.user("founder").register_source(replace(source, "erase by", R"(
            status?: string("new", "admitted");
            step status from "new" to "admitted" by clerk;
            update fee by cashier;
            read name by trainee;
            read fee, town by cashier if section == "rowing";
            erase by)"));
        before = {stored("P0001"), stored("P0002")};
    }

    static std::string replace(std::string text, const std::string& old, const std::string& next) {
        return text.replace(text.find(old), old.size(), next);
    }
    [[nodiscard]] Json stored(const std::string& key) const {
        return cashier.node.get("/v1/state/people/" + key);
    }
    /// A value that was sealed again has another digest.
    [[nodiscard]] std::vector<std::string> list_changed() const {
        std::vector<std::string> changed;
        for (const Json& old : before) {
            const auto key = client::text_of(old, "id");
            const auto now = stored(key);
            for (const auto& [name, value] : client::members_of(old))
                if (name != "revision" && value != base::loose::member_or_null(now, name))
                    changed.push_back((key + '.').append(name));
        }
        return changed;
    }
    void correct(const std::vector<std::string>& arguments) const {
        std::optional<PartialUpdate> update;
        client::FileArguments files{false};
        const auto given =
            read_named_action(cashier.node, "update_people", arguments, false, update, files);
        const auto action =
            complete_update(cashier.node, cashier.key, update.value(), given, false);
        cashier.submit('[' + base::write_json(action) + ']');
    }

    test_node::TestNode node{{.users = {{"alice", {"clerk", "reads_people"}},
                                        {"bob", {"cashier"}},
                                        {"carol", {"cashier", "trainee"}}}}};
    const test_node::User& cashier = node.user("bob");
    const test_node::User& trainee = node.user("carol");  // who is a cashier too
    std::vector<Json> before;
};

}  // namespace

TEST_F(PartialRights, an_edited_export_changes_only_the_edited_cell) {
    const auto file = trainee.export_table("people");
    EXPECT_THAT(file,
                AllOf(HasSubstr("id,section,name,fee,town,"), HasSubstr("Person 1,1.50,Kiel,"),
                      HasSubstr("Person 2,#withheld,#withheld,")));
    EXPECT_THAT(cashier.export_table("people"), AllOf(HasSubstr("1.50"), Not(HasSubstr("P0002"))));

    const auto edited = replace(file, "1.50", "7.00");
    const auto preview =
        trainee.node.send("POST", "/v1/import/update_people",
                          {"application/octet-stream", "{\"check\":true}\n" + edited});
    EXPECT_THAT(preview.body, AllOf(HasSubstr("corrected"), HasSubstr("unchanged"),
                                    Not(HasSubstr("faulty")), Not(HasSubstr("Quay"))));
    const auto rows = trainee.import_table("people", edited);
    EXPECT_EQ(rows.at(1).status, RowStatus::unchanged) << rows.at(1).note;
    EXPECT_THAT(rows.at(1).warnings, testing::IsEmpty());
    EXPECT_THAT(list_changed(), ElementsAre("P0001.fee")) << rows.at(0).note;

    const auto refused =
        trainee.import_table("people", "id,section,name\nP0001,rowing,Eve\nP0003,rowing,Zoe\n");
    for (const auto& row : refused)
        EXPECT_THAT(row.note, AllOf(HasSubstr("clerk"), HasSubstr("The admins give roles")));
}

TEST_F(PartialRights, a_correction_keeps_the_rest_also_in_a_row_that_is_closed) {
    correct({"id=P0001", "fee=3.00", "town=Kiel"});
    correct({"id=P0002", "fee=4.00"});
    EXPECT_THAT([&] { correct({"id=P0002", "section=rowing"}); },
                testing::ThrowsMessage<client::RefusedError>(
                    HasSubstr("changing section needs the role clerk. The admins give roles")));
    EXPECT_THAT(list_changed(), ElementsAre("P0001.fee", "P0002.fee"));
}

TEST_F(PartialRights, an_empty_cell_keeps_the_state) {
    const auto& clerk = node.user("alice");
    const std::string file = "id,section,name,status\nP0003,rowing,Zoe,\n";
    clerk.import_table("people", file);
    EXPECT_EQ(clerk.import_table("people", file).at(0).status, RowStatus::unchanged);
    clerk.import_table("people", replace(file, "Zoe,", "Zoe,admitted"));
    clerk.import_table("people", replace(file, "rowing", "sailing"));
    EXPECT_EQ(client::text_of(stored("P0003"), "section"), "sailing");
    EXPECT_EQ(client::text_of(stored("P0003"), "status"), "admitted");
}

TEST_F(PartialRights, a_statement_discloses_what_its_maker_may_read) {
    const auto summary = trainee
                             .make_statement({.collections = {"people"}, .disclosures = {true}},
                                             node.path_of("statement.zip"))
                             .summarise();
    EXPECT_EQ(client::number_of(summary, "disclosed"), 4);
    EXPECT_EQ(client::number_of(summary, "withheld"), 20);
}

}  // namespace tables
