// SPDX-License-Identifier: Apache-2.0
// Searches, filters and derived columns mean what the table shows.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "base/percent.hpp"
#include "client/submitting/unnamed_columns.hpp"
#include "contract/formats.hpp"
#include "lang/utc_offset.hpp"
#include "test_node/test_node.hpp"

namespace test_node {

using testing::HasSubstr;

namespace {

struct TypedAnswers : testing::Test {
    static constexpr const char* kSource = R"(contract clinic version 1;
utc_offset "+01:00";
collection visits {
    key id: string(1..9); name?: private string(1..9); came: time; left?: private time; due?: date;
    born?: private date; fee?: private decimal(2); room?: string(1..9);
    derived day = floor(came);
    derived hours = (left - came) * 24;
    create, update by clerk;
    sign checked "checked" by clerk;
}
labels "x-zone" { visits: "Europe/Berlin"; })";

    TypedAnswers() {
        clerk.submit(R"([
{"action":"create_visit","record":{"id":"A","name":"Sam","came":"2026-03-10T11:00:00Z",
    "fee":"1250.50","room":"r1"}},
{"action":"create_visit","record":{"id":"B","came":"2026-03-10T23:30:00Z",
    "due":"2026-10-03","born":"1990-03-10"}},
{"action":"create_visit","record":{"id":"C","came":"2026-03-10T22:59:30Z",
    "left":"2026-03-29T10:00:00Z"}},
{"action":"create_visit","record":{"id":"D","came":"2026-06-30T22:30:00Z","due":"2026-03-10"}}])");
    }

    [[nodiscard]] std::string find(const std::string& query, const char* user = "alice") const {
        std::string keys;
        const auto page = node.user(user).node.get("/v1/tables/visits?" + query);
        for (const auto& record : client::list_of(page, "records"))
            keys += client::text_of(record, "id");
        return keys;
    }
    [[nodiscard]] std::string search(const std::string& words, const char* user = "alice") const {
        return find("q=" + base::percent_encode(words), user);
    }
    [[nodiscard]] std::string read(const std::string& path) const {
        return clerk.node.send("GET", path).body;
    }

    TestNode node{
        {.source = kSource, .users = {{"alice", {"clerk", "reads_visits"}}, {"bob", {"clerk"}}}}};
    const User& clerk = node.user("alice");
};

}  // namespace

TEST_F(TypedAnswers, a_search_reads_its_words_by_the_type_of_each_column) {
    for (const char* day : {"10 Mar 2026", "2026-03-10", "March 10, 2026"})
        EXPECT_EQ(search(day), "ACD") << day;
    EXPECT_EQ(search("10.03.2026"), "ABCD");
    EXPECT_EQ(search("11 Mar 2026"), "B");
    EXPECT_EQ(search("Jul 2026"), "D");
    EXPECT_EQ(search("12:00"), "AC");
    EXPECT_EQ(search("10 Mar 2026, 12:00"), "A");
    EXPECT_EQ(search("Sam 10 Mar 2026"), "A");
    for (const char* amount : {"1,250.50", "1.250,5"}) EXPECT_EQ(search(amount), "A") << amount;
    EXPECT_EQ(search("10 Mar 1990"), "B");
    for (const char* hidden : {"10 Mar 1990", "1,250.50"}) EXPECT_EQ(search(hidden, "bob"), "");
}

TEST_F(TypedAnswers, a_bound_of_a_time_means_the_whole_day_or_minute) {
    EXPECT_EQ(find("where.came=2026-03-10"), "AC");
    EXPECT_EQ(find("le.came=2026-03-10T23:59"), "AC");
    EXPECT_EQ(find("le.came=2026-03-10T23:59:00"), "A");
    EXPECT_EQ(find("gt.came=2026-03-10&lt.came=2026-07-01"), "B");
    EXPECT_EQ(find("where.left=2026-03-29T12:00"), "C");
}

TEST_F(TypedAnswers, a_derived_day_follows_summer_time_and_a_duration_does_not) {
    EXPECT_THAT(read("/v1/tables/visits/D"), HasSubstr(R"("day":"2026-07-01")"));
    EXPECT_THAT(read("/v1/tables/visits/C"), HasSubstr(R"("hours":"443.0)"));
}

TEST_F(TypedAnswers, today_is_the_day_of_the_register) {
    const auto now = node.clock().now();
    const auto next = lang::UtcOffset{60}.day_of(now) + 1;
    node.clock().sleep_for(
        std::chrono::seconds{lang::UtcOffset{60}.start_of(next).seconds - now.seconds + 60});
    EXPECT_EQ(client::text_of(clerk.node.get("/v1/records/visits"), "today"),
              contract::write_date(next));
}

TEST_F(TypedAnswers, the_plain_api_marks_a_default_that_nobody_has_signed) {
    clerk.submit(R"([{"action":"sign_visit_checked","id":"A","revision":1}])");
    std::string source = kSource;
    source.replace(source.find("version 1"), 9, "version 2");
    node.user("founder").register_source(
        source.insert(source.find("derived day"), "paid: bool default true; "));
    EXPECT_THAT(read("/v1/tables/visits/A"), HasSubstr(R"("_unsigned":["paid"])"));
    EXPECT_THAT(read("/v1/tables/visits/B"), testing::Not(HasSubstr("_unsigned")));
    EXPECT_THAT(read("/v1/tables/visits/A?format=csv"), HasSubstr(",_unsigned\n"));
}

TEST_F(TypedAnswers, the_changes_of_a_mistyped_table_are_refused) {
    EXPECT_THAT(read("/v1/changes?collection=vists"), HasSubstr("Did you mean visits?"));
}

TEST_F(TypedAnswers, an_update_keeps_the_columns_that_it_does_not_name) {
    const auto complete = [&] {
        auto actions = *base::parse_json(R"([
{"action":"update_visit","revision":1,"record":{"id":"A","due":"2027-01-01","fee":null}},
{"action":"update_visit","revision":2,"record":{"id":"A","room":null}}])")
                            .value()
                            .array();
        client::keep_unnamed_columns(clerk.node, actions);
        return base::write_json(actions);
    };
    const auto first = complete();
    clerk.submit(first);
    EXPECT_EQ(complete(), first);
    for (const char* cell : {R"("came":"2026-03-10T11:00:00Z")", R"("due":"2027-01-01")",
                             R"("fee":null)", R"("name":"Sam")", R"("room":null)"})
        EXPECT_THAT(read("/v1/tables/visits/A"), HasSubstr(cell));
}

}  // namespace test_node
