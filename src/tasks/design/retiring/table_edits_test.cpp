// SPDX-License-Identifier: Apache-2.0
#include "design/retiring/table_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <exception>
#include <string>
#include <vector>

#include "client/client.hpp"
#include "design/source_edits.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

constexpr const char* kHarbourSource = R"(contract harbour version 1;
collection boats keep history {
    key id: string(1..20);
    name?: private string(1..100);
    create, update, delete, erase by clerk;
}
collection trips keep history {
    key id: string(1..20);
    boat: ref boats;
    guest?: private string(1..100);
    fax?: private string(1..100);
    create, update, delete, erase by clerk;
}
view "All trips" = trips;
labels "de" { trips: "Fahrten"; trip: "Fahrt"; erase_trip: "Tilgen"; "All trips": "Alle"; }
)";

auto is_refused_with(const std::string& text) {
    return testing::ThrowsMessage<std::exception>(testing::HasSubstr(text));
}

struct Retiring : testing::Test {
    Retiring() {
        clerk.submit(R"([{"action":"create_boat","record":{"id":"B1"}},
            {"action":"create_trip","record":{"id":"T1","boat":"B1","guest":"Ann"}},
            {"action":"create_trip","record":{"id":"T2","boat":"B1","fax":"555"}},
            {"action":"create_trip","record":{"id":"T3","boat":"B1"}}])");
        change({"trips", RenameColumn{"guest", "Rower"}});
        change({"trips", RemoveColumn{"fax"}});
        clerk.submit(R"([{"action":"delete_trip","id":"T2"}])");
    }
    void change(const Edit& edit) const { admin.change_register("harbour", {edit}); }
    [[nodiscard]] std::vector<std::string> list_unerased() const {
        std::vector<std::string> keys;
        const auto page = clerk.node.get("/v1/unerased/trips");
        for (const auto& record : client::list_of(page, "records"))
            keys.push_back(client::text_of(record, "key"));
        return keys;
    }
    void erase_all() const {
        for (const auto& key : list_unerased())
            clerk.submit(R"([{"action":"erase_trip","erased":["fax","rower"],"id":")" + key +
                         "\"}]");
    }
    [[nodiscard]] std::string retire(const std::string& force = {}) const {
        return client::text_of(admin.submit(R"([{"action":"propose_change","actions":[
            {"action":"contract.retire","name":"harbour"}]}])",
                                            force),
                               "id");
    }

    test_node::TestNode node{{kHarbourSource, {{"alice", {"clerk"}}, {"bob", {}}}}};
    const test_node::User& admin = node.user("founder");
    const test_node::User& clerk = node.user("alice");
};

}  // namespace

TEST_F(Retiring, a_table_is_closed_and_erased_before_it_is_removed) {
    const auto remove_trips = [&] { change({"trips", RemoveTable{}}); };
    EXPECT_THAT(remove_trips, is_refused_with("Close the table"));
    change({"trips", CloseTable{}});
    EXPECT_THAT(
        [&] { clerk.submit(R"([{"action":"create_trip","record":{"id":"T4","boat":"B1"}}])"); },
        is_refused_with("being retired"));
    EXPECT_THAT(list_unerased(), testing::ElementsAre("T1", "T2"));
    EXPECT_THAT(remove_trips, is_refused_with("trips still has private values"));
    erase_all();
    remove_trips();
    clerk.submit(R"([{"action":"delete_boat","id":"B1"}])");

    change({"boats", AddTable{.label = "Trips",
                              .column_label = "Guest",
                              .retired = request_retired_names(admin.node)}});
    clerk.submit(R"([{"action":"create_trip_2","record":{"guest":"Bea"}}])");
    EXPECT_EQ(client::number_of(clerk.node.get("/v1/records/trips_2"), "total"), 1);
}

TEST_F(Retiring, an_approval_waits_for_a_reason_that_came_after_the_erasure) {
    change({"trips", CloseAllTables{}});
    erase_all();
    const auto& second = node.user("bob");
    admin.submit(R"([{"action":"set_roles","give":["admin"],"take":[],"wallet":")" +
                 second.wallet() + "\"}]");
    const auto approve = [&, id = retire()] {
        second.submit(R"([{"action":"approve_change","change":")" + id + "\"}]");
    };
    clerk.submit(R"([{"action":"delete_trip","id":"T3","reason":"Ann was ill"}])");
    EXPECT_THAT(approve, is_refused_with("trips still has private values"));
    EXPECT_THAT(list_unerased(), testing::ElementsAre("T3"));
    erase_all();
    approve();
    EXPECT_EQ(request_retired_names(admin.node).name_contract("Harbour"), "harbour_2");
}

TEST_F(Retiring, a_contract_that_was_never_closed_keeps_its_values_only_if_the_admin_insists) {
    EXPECT_THAT([&] { return retire(); }, is_refused_with("still has private values"));
    EXPECT_FALSE(retire("values_unerased").empty());
    EXPECT_THAT(list_unerased(), testing::ElementsAre("T1", "T2"));
}

TEST(ClosingTables, a_table_that_another_one_needs_is_not_closed) {
    std::string source = kHarbourSource;
    EXPECT_THAT([&] { close_table(source, "boats"); }, is_refused_with("trips refers to boats"));
    source.insert(source.find("name?"), "derived uses = count(trips by boat);\n");
    EXPECT_THAT([&] { close_table(source, "trips"); }, is_refused_with("derived uses"));
}

}  // namespace design
