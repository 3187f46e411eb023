// SPDX-License-Identifier: Apache-2.0
// Tests who gets to read a private column, from the contract to the API.
#include "registers/access/readers.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "client/client.hpp"
#include "client/records.hpp"
#include "test_node/service_account.hpp"
#include "test_node/test_node.hpp"

namespace registers {

using testing::HasSubstr;
using testing::Not;

namespace {

struct ColumnReaders : testing::Test {
    test_node::TestNode node{{.source = R"(contract club version 1;
collection people {
    key id: string(1..9); town: string(1..9); name: private string(1..40);
    iban?: private string(1..40);
    note?: private string(1..40); remark?: private string(1..40); memo?: private string(1..40);
    create, update by admin;
    read iban, memo by treasurer if town == "Kiel";
    read remark by treasurer;
}
collection offers owned {
    key id: string(1..9); price?: private(owner) string(1..40); create, update by admin;
}
collection lots {
    key id: string(1..9); note?: private string(1..40); create, update by admin;
}
collection ballots {
    key person: ref people; key voter: wallet; choice: private string(1..1); create by admin;
    read by teller;
}
certificate "Pass" for people { show name; issue by admin; }
view "Directory" = people publish id, note;
)",
                              .organisations = {{"club", {"founder", "alice"}}}}};
    const test_node::User& admin = node.user("founder");
    SharedRegister contract = client::request_owning_register(admin.node, "people");

    [[nodiscard]] std::string copy(const TableColumn& from, const TableColumn& to) const {
        const auto further = find_further_readers(*contract, from, to);
        return fmt::format("{}|{}|{}|{}", fmt::join(further.roles, " "),
                           fmt::join(further.views, " "), fmt::join(further.certificates, " "),
                           further.audience == Audience::role ? "others" : "");
    }
};

}  // namespace

TEST_F(ColumnReaders, a_copy_gets_those_of_its_column) {
    const TableColumn iban{"people", "iban"};
    EXPECT_EQ(copy(iban, {"people", "memo"}), "|||");
    EXPECT_EQ(copy(iban, {"people", "note"}), "|Directory||");
    EXPECT_EQ(copy(iban, {"people", "name"}), "||people|");
    EXPECT_EQ(copy(iban, {"people", "remark"}), "treasurer|||");
    EXPECT_EQ(copy({"people", "remark"}, iban), "|||");
    EXPECT_EQ(copy({"people", "town"}, {"people", "note"}), "|||");
    EXPECT_EQ(copy({"offers", "price"}, {"lots", "note"}), "reads_lots|||others");
    EXPECT_EQ(copy({"lots", "note"}, {"offers", "price"}), "reads_offers|||");
}

TEST_F(ColumnReaders, the_check_of_a_button_names_the_further_ones) {
    const auto check = [&](const char* column) {
        const auto body =
            fmt::format(R"({{"collection":"people","formulas":[{{"collection":"people",)"
                        R"("column":"{}","source":"iban"}}]}})",
                        column);
        return admin.node.send("POST", "/v1/design/values", {"application/json", body}).body;
    };
    EXPECT_THAT(
        check("note"),
        HasSubstr(R"("column":"iban","organisations":false,"roles":[],"views":["Directory"])"));
    EXPECT_THAT(check("memo"),
                testing::AllOf(HasSubstr(R"("private":true)"), Not(HasSubstr("exposures"))));
}

TEST_F(ColumnReaders, the_status_names_an_api_key_that_reads_ballots) {
    admin.submit(R"([{"action":"organisation.grant","organisation":"club",)"
                 R"("give":["reads_ballots","reads_people"],"take":[]}])");
    add_service_account(admin, "Shop", {"reads_people"});
    const auto status = [&] { return base::write_json(admin.node.get("/v1/status")); };
    EXPECT_THAT(status(), Not(HasSubstr("voted how")));
    add_service_account(admin, "Poll", {"reads_ballots"});
    EXPECT_THAT(status(), HasSubstr("also during a vote: Poll (API). A manager"));
}

TEST(LinkedChoice, keeps_the_records_that_it_selects_out_of_the_log) {
    const test_node::TestNode node{{.source = R"(contract club version 1;
collection people { key id: string(1..9); party?: private string("A", "B"); create by admin; }
collection lots {
    key id: string(1..9); note: private string(1..9); person: ref people; create by admin;
}
view "For A" = lots where person.party == "A";)"}};
    const auto& admin = node.user("founder");
    admin.import_table("people", "id,party\nP1,A\nP2,B\n");
    admin.import_table("lots", "id,note,person\nL1,first,P1\nL2,second,P2\n");
    const auto is_named = [&] {
        const auto reads = admin.node.get_signed_in("/v1/reads", &admin.key);
        return base::write_json(reads).contains(R"("L1")");
    };
    EXPECT_THAT(base::write_json(admin.node.get("/v1/private/lots?view=For%20A")),
                HasSubstr("first"));
    EXPECT_FALSE(is_named());
    static_cast<void>(admin.node.get("/v1/private/lots?where.person=P1"));
    EXPECT_TRUE(is_named());
}

}  // namespace registers
