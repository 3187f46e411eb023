// SPDX-License-Identifier: Apache-2.0
// Tests the search through references by the API, because it spans `api` and `read_model`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/organisations/own_organisation.hpp"
#include "test_node/service_account.hpp"
#include "test_node/test_node.hpp"

namespace api {

namespace {

constexpr const char* kLicensingSource = R"(contract licensing version 1;
collection holders title "{id} {name}", keep history {
    key id: string(1..9);
    name?: private string(1..40);
    town: private string(1..40);
    create, update, erase by admin;
    read name by inspector if town == "Kiel";
}
collection licences { key id: string(1..9); holder: ref holders; create, update; }
collection fees { key id: string(1..9); licence?: ref licences; create; }
collection reminders { key id: string(1..9); fee: ref fees; create; }
)";

struct LinkedSearch : testing::Test {
    LinkedSearch() {
        admin.import_table("holders", "id,name,town\nH1,Ada Müller,Kiel\nH2,Bo Lund,Oslo");
        admin.import_table("licences", "id,holder\nL1,H1\nL2,H2\nL3,H1");
        admin.import_table("fees", "id,licence\nA,L1\nB,L2\nC,L3\nD,");
        admin.import_table("reminders", "id,fee\nR,A");
    }

    [[nodiscard]] std::string find(const std::string& query, const char* user = "founder") const {
        const auto page =
            node.user(user).node.get("/v1/records/" + query + "&titles=true&linked=true");
        std::string keys;
        for (const auto& row : client::list_of(page, "records"))
            keys += client::text_of(row, "key");
        return keys;
    }

    test_node::TestNode node{
        {.source = kLicensingSource, .users = {{"alice", {"clerk"}}, {"bob", {"inspector"}}}}};
    const test_node::User& admin = node.user("founder");
};

TEST_F(LinkedSearch, follows_two_references_to_a_present_title) {
    EXPECT_EQ(find("licences?q=mueller"), "L1L3");
    EXPECT_EQ(find("fees?q=mueller"), "AC");
    EXPECT_EQ(find("fees?q=ada+l3"), "C");
    EXPECT_EQ(find("fees?q=kiel"), "") << "the town is not in the title";
    EXPECT_EQ(find("reminders?q=l1"), "R");
    EXPECT_EQ(find("reminders?q=mueller"), "");

    admin.submit(R"([{"action":"update_licence","revision":1,"record":{"id":"L3","holder":"H2"}},
        {"action":"update_holder","revision":1,"record":{"id":"H2","name":"Bo Berg"}},
        {"action":"erase_holder","id":"H1","erased":["name"]}])");
    EXPECT_EQ(find("fees?q=berg"), "BC");
    EXPECT_EQ(find("fees?q=lund") + find("fees?q=mueller"), "");
}

TEST_F(LinkedSearch, counts_the_records_that_it_could_not_search_as_undecided) {
    const auto count = [&](const char* user, const std::string& path) {
        return base::loose::number_or(node.user(user).node.get(path), "undecided", 0);
    };
    EXPECT_EQ(count("founder", "/v1/private/holders?q=nobody"), 0);
    EXPECT_EQ(count("founder", "/v1/records/holders?q=h1"), 1);
    EXPECT_EQ(count("bob", "/v1/private/holders?q=kiel"), 1) << "he sees only H1, without its town";
    EXPECT_EQ(count("bob", "/v1/private/holders?q=ada"), 0);
    EXPECT_EQ(count("alice", "/v1/records/licences?q=nobody"), 0);
    const std::string fees = "/v1/records/fees?q=lund&titles=true&linked=true";
    EXPECT_EQ(count("founder", fees), 0);
    EXPECT_EQ(count("bob", fees), 1);
    EXPECT_EQ(count("alice", fees), 3);
    EXPECT_EQ(count("alice", fees + "&where.licence=L1"), 1);
    EXPECT_EQ(find("holders?q=h1&with_undecided=true"), "H1");
}

TEST_F(LinkedSearch, uses_only_what_the_caller_may_read_and_sends_none_of_it) {
    const auto reads = admin.node.get_signed_in("/v1/reads", &admin.key);
    EXPECT_EQ(find("fees?q=mueller", "bob"), "AC");
    EXPECT_EQ(find("fees?q=lund", "bob") + find("fees?q=mueller", "alice"), "");
    EXPECT_EQ(client::list_of(admin.node.get_signed_in("/v1/reads", &admin.key), "reads"),
              client::list_of(reads, "reads"));

    admin.submit(base::write_json(client::plan_own_organisation(admin.node, admin.key)));
    const auto account = test_node::add_service_account(admin, "portal", {"inspector"});
    const auto ask = [&](const std::string& query) {
        Request request;
        request.set_target("GET", "/v1/tables/fees?" + query);
        request.authorization = "Bearer " + account.key;
        return node.send(std::move(request)).body;
    };
    EXPECT_THAT(ask("titles=true&q=mueller"), testing::HasSubstr(R"("total":2)"));
    EXPECT_THAT(ask("titles=true&q=mueller&format=csv"), testing::HasSubstr("L3"));
    EXPECT_THAT(ask("titles=true&q=lund"), testing::HasSubstr(R"("total":0)"));
    EXPECT_THAT(ask("q=mueller"), testing::HasSubstr(R"("total":0)"));
}

}  // namespace

}  // namespace api
