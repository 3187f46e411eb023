// SPDX-License-Identifier: Apache-2.0
// Tests the module `read_log` through the API, whose client is in a higher layer than the module.
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <set>
#include <string>
#include <thread>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "client/sign_in.hpp"
#include "os/whole_file.hpp"
#include "test_node/service_account.hpp"
#include "test_node/test_node.hpp"

namespace read_log {

namespace {

namespace loose = base::loose;
using base::Json;
using Lines = std::set<std::string>;

constexpr const char* kOfficeSource = R"(contract office version 1;
collection people keep history 10 years {
    key id: string(1..20);
    name: private string(1..100);
    town?: private string(1..100);
    derived paid: decimal(2) = sum(fees.amount by person);
    derived twice: decimal(2) = paid + paid;
    create, update by clerk;
    delete by clerk with reason;
    erase by clerk;
    read name by trainee if town == "Turku";
}
collection fees {
    key id: string(1..20);
    person: ref people;
    amount: private decimal(2);
    create, delete by clerk;
    read amount by cashier if person == "A";
    read amount by collector if person.town == "Turku";
}
)";

/// Returns each read as `NAME WAY COLLECTION KEYS COLUMNS`.
Lines list_reads(const test_node::User& user, const std::string& query = "") {
    const auto page = user.node.get_signed_in("/v1/reads?" + query, &user.key);
    Lines lines;
    for (const auto& read : *page.find("reads")->array()) {
        auto line = loose::text_or_empty(read, "name");
        for (const char* name : {"way", "collection"})
            line += ' ' + loose::text_or_empty(read, name);
        for (const char* name : {"keys", "columns"})
            for (const auto& text : loose::list_texts(read, name)) line += ' ' + text;
        lines.insert(line);
    }
    return lines;
}

struct LogOfReads : testing::Test {
    LogOfReads() {
        alice.import_table("people", "id,name,town\nA,Zoe,Turku\nB,Tom,\nC,Eva,\n");
        alice.import_table("fees", "id,person,amount\nF,A,5.00\nG,B,7.00\n");
        alice.submit(R"([{"action":"delete_people","id":"C","reason":"Left"}])");
    }

    /// Returns the reads that were not there at the last call.
    Lines take_new() {
        Lines fresh;
        for (const auto& line : list_reads(node.user("founder")))
            if (known.insert(line).second) fresh.insert(line);
        return fresh;
    }
    Lines read(const std::string& path, const std::string& name = "alice") {
        node.user(name).node.get_signed_in(path, &node.user(name).key);
        return take_new();
    }

    test_node::TestNode node{{kOfficeSource,
                              {{"alice", {"clerk", "reads_people", "reads_fees"}},
                               {"bob", {"reads_people"}},
                               {"carol", {"trainee", "cashier"}},
                               {"frank", {"collector"}}}}};
    const test_node::User& alice = node.user("alice");
    Lines known;
};

TEST(LogOfChoices, names_no_records_that_a_private_choice_selects_or_sorts) {
    test_node::TestNode node{{R"(contract votes version 1;
        collection ballots {
            key voter: string(1..9); letter: private string(1..1); agrees: private bool;
            name: private string(1..9); create by clerk;
        }
        view "For A" = ballots where letter == "A";)",
                              {{"alice", {"clerk", "reads_ballots"}}}}};
    const auto& alice = node.user("alice");
    const auto& admin = node.user("founder");
    alice.submit(R"([
        {"action":"create_ballot","record":{"voter":"X","letter":"A","agrees":true,"name":"Zoe"}},
        {"action":"create_ballot","record":{"voter":"Y","letter":"B","agrees":false,"name":"Ada"}}
    ])");
    const auto list_keys = [&](const std::string& query) {
        node.clock().sleep_for(std::chrono::minutes{10});
        alice.node.get_signed_in("/v1/private/ballots?" + query, &alice.key);
        const auto page = admin.node.get_signed_in("/v1/reads", &admin.key);
        return loose::list_texts(page.find("reads")->array()->at(0), "keys");
    };
    for (const char* query : {"where.letter=A", "view=For%20A", "sort=-agrees&limit=1"})
        EXPECT_TRUE(list_keys(query).empty()) << query;
    EXPECT_EQ(list_keys("q=Zoe"), std::vector<std::string>{"X"});
    EXPECT_EQ(list_keys("sort=name").size(), 2U);
    for (const auto& file : std::filesystem::directory_iterator{node.path_of("reads")})
        EXPECT_FALSE(os::read_file(file.path(), 1 << 20).value().contains(R"(["Y","X"])"));
}

TEST_F(LogOfReads, has_each_way_in_which_values_leave) {
    take_new();
    EXPECT_EQ(read("/v1/records/people"), Lines{});
    EXPECT_EQ(read("/v1/private/people?q=Tom", "bob"), Lines{"bob list people B name"});
    EXPECT_EQ(read("/v1/records/people?linked=true&sort=twice&limit=1"),
              Lines{"alice derived fees F amount"});
    EXPECT_EQ(read("/v1/private/people?key=A&key=B", "carol"),
              (Lines{"carol derived fees F amount", "carol list people A name"}));
    EXPECT_EQ(read("/v1/private/people/A"), Lines{"alice record people A name town"});
    EXPECT_EQ(read("/v1/private/people/C/history"), Lines{"alice history people C @reason name"});
    EXPECT_EQ(read("/v1/change-log/private", "bob"),
              Lines{"bob change_log people A B C @reason name town"});
    EXPECT_EQ(read("/v1/totals/people/private?group=town&of=paid", "bob"),
              Lines{"bob totals people town"});
    EXPECT_EQ(read("/v1/totals/people?of=twice&linked=true"),
              (Lines{"alice totals fees amount", "alice totals people twice"}));
    const auto login = client::sign_in(alice.node, "private", &alice.key);
    login.post("/v1/private/fees", Json::object({{"query", "key=G"}}));
    EXPECT_EQ(take_new(), Lines{"alice list fees G amount"});
    login.post("/v1/own-views", *base::parse_json(R"({"base":"","collection":"people","id":"a",
        "name":"","query":"","filters":[{"member":"name","op":"in","values":["Zoe"]}]})"));
    EXPECT_EQ(take_new(), Lines{"alice saved_view people name"});

    node.user("founder").change_register("office",
                                         {{"people", design::RenameColumn{"town", "City"}}});
    EXPECT_EQ(list_reads(node.user("founder"),
                         "collection=people&key=A&wallet=" + node.user("bob").wallet()),
              (Lines{"bob change_log people A city name", "bob totals people city"}));
    EXPECT_THROW(list_reads(alice), client::RefusedError);
    for (const char* query : {"key=A", "collection=peple", "wallet=bob", "after=1", "from=soon",
                              "q=Zoe", "from=2027-01-02&until=2027-01-01"})
        EXPECT_THROW(list_reads(node.user("founder"), query), client::RefusedError) << query;
}

TEST_F(LogOfReads, totals_name_only_the_records_that_rules_open) {
    take_new();
    EXPECT_EQ(read("/v1/totals/people/private?group=name&key=A&key=B", "carol"),
              Lines{"carol totals people A name"});
    EXPECT_EQ(read("/v1/totals/fees/private?of=amount", "carol"),
              Lines{"carol totals fees F amount"});
    read("/v1/totals/people/private?of=twice", "carol");
    for (const std::string query : {"collection=people&key=B", "collection=fees&key=G"})
        EXPECT_EQ(
            list_reads(node.user("founder"), query + "&wallet=" + node.user("carol").wallet()),
            Lines{});
}

TEST_F(LogOfReads, totals_name_no_table_or_record_that_the_person_cannot_read) {
    alice.import_table("people", "id,name,town\nD,Ida,Turku\n");  // her sum is 0 for everyone
    take_new();
    EXPECT_EQ(read("/v1/totals/people/private?of=paid", "bob"), Lines{});
    EXPECT_EQ(read("/v1/totals/people?of=paid", "bob"), Lines{});
    EXPECT_EQ(read("/v1/totals/people?of=paid&linked=true", "frank"),
              Lines{"frank totals fees F amount"});
    EXPECT_EQ(read("/v1/totals/fees/private?of=amount&key=F&key=G", "frank"), Lines{});
    EXPECT_EQ(read("/v1/totals/fees/private?of=amount&key=G&key=F&with_undecided=true", "carol"),
              Lines{"carol totals fees F amount"});
}

TEST(LogOfReadsOfProgram, has_only_what_an_answer_has_sent) {
    const test_node::TestNode node{{.source = kOfficeSource,
                                    .users = {{"alice", {"clerk", "reads_people", "reads_fees"}}},
                                    .organisations = {{"town", {"founder", "alice"}}}}};
    const auto& manager = node.user("founder");
    node.user("alice").import_table("people", "id,name,town\nA,Zoe,Turku\nB,Tom,\n");
    node.user("alice").import_table("fees", "id,person,amount\nF,A,5.00\n");
    const auto shop =
        test_node::add_service_account(manager, "Shop", {"clerk", "reads_people", "reads_fees"});
    const auto send = [&](const char* method, const char* target, const char* body = "") {
        api::Request request;
        request.set_target(method, target);
        request.authorization = "Bearer " + shop.key;
        request.content_type = "application/json";
        request.body = body;
        return node.send(request).status;
    };
    for (const char* path : {"/v1/tables/people", "/v1/tables/people/A", "/v1/private/people/A",
                             "/v1/private/people/A/history", "/v1/totals/fees/private?of=amount"})
        EXPECT_EQ(send("HEAD", path), 200) << path;
    EXPECT_EQ(send("PATCH", "/v1/tables/people/A", R"({"name":null})"), 422);
    EXPECT_EQ(send("PATCH", "/v1/tables/people/A", R"({"name":"Zoey","revision":9})"), 412);
    EXPECT_EQ(send("DELETE", "/v1/tables/people/B"), 422);
    EXPECT_EQ(send("DELETE", "/v1/tables/people/B", R"({"_reason":"Left"})"), 204);
    EXPECT_EQ(list_reads(manager, "wallet=" + shop.wallet), Lines{});

    // Neither answer has the town that the change removes.
    EXPECT_EQ(send("PATCH", "/v1/tables/people/A", R"({"town":null})"), 200);
    EXPECT_EQ(send("GET", "/v1/tables/people?earlier=true"), 200);
    EXPECT_EQ(send("POST", "/v1/tables/people", R"({"id":"C","name":"Eva"})"), 201);
    EXPECT_EQ(list_reads(manager, "wallet=" + shop.wallet),
              (Lines{"Shop (API) derived fees F amount", "Shop (API) list people A name",
                     "Shop (API) record people A C name"}));
}

TEST_F(LogOfReads, expires_after_a_year) {
    read("/v1/private/people/A");
    node.clock().sleep_for(std::chrono::days{2});
    read("/v1/private/people/B");
    node.clock().sleep_for(std::chrono::days{364});
    while (std::ranges::distance(std::filesystem::directory_iterator{node.path_of("reads")}) > 1)
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    EXPECT_EQ(list_reads(node.user("founder")), Lines{"alice record people B name"});
}

TEST(LogOfReadsOfOrganisation, is_only_for_its_managers) {
    const test_node::TestNode node{
        {.organisations = {{"town", {"founder", "alice"}}, {"port", {"bob"}}}}};
    EXPECT_EQ(list_reads(node.user("founder")), Lines{});
    for (const char* name : {"alice", "bob"})
        EXPECT_THROW(list_reads(node.user(name)), client::RefusedError) << name;
}

}  // namespace

}  // namespace read_log
