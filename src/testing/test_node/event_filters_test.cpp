// SPDX-License-Identifier: Apache-2.0
// The filters `refers` and `changed` of events.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "client/client.hpp"
#include "test_node/test_node.hpp"

namespace api {

namespace {

using Texts = std::vector<std::string>;

constexpr const char* kLoanSource = R"(contract library version 1;
collection readers {
    key id: string(1..9);
    account?: wallet;
    create, update, delete by clerk;
}
collection loans {
    key id: string(1..9);
    reader: ref readers;
    guarantor?: private string(1..9);
    days?: int;
    create, update, delete by clerk;
}
)";

struct EventFilters : testing::Test {
    test_node::TestNode node{
        {.source = kLoanSource, .users = {{"alice", {"clerk", "reads_loans"}}}}};
    std::string position;

    EventFilters() {
        write("create_reader", R"("record":{"id":"R1"})");
        write("create_reader", R"("record":{"id":"R2"})");
        position = find_position();
    }
    [[nodiscard]] std::string find_position() const {
        return client::text_of(node.user("alice").node.get("/v1/status"), "event_position");
    }
    void write(const char* action, const std::string& arguments) const {
        node.user("alice").submit(fmt::format(R"([{{"action":"{}",{}}}])", action, arguments));
    }
    /// Returns the values of the filter that have matched since the last call.
    Texts match(const std::string& filter, const Texts& values) {
        auto query = "status=true&last_event_id=" + std::exchange(position, find_position());
        for (const auto& value : values) query += fmt::format("&{}={}", filter, value);
        std::istringstream lines{
            node.user("alice").node.send("GET", "/v1/events?" + query, {}).body};
        Texts matches;
        for (std::string line; std::getline(lines, line);) {
            if (!line.starts_with("data: ")) continue;
            const auto data = base::parse_json(line.substr(line.find('{'))).value();
            if (const auto* found = data.find(filter))
                for (const auto& value : *found->array()) matches.push_back(*value.string());
        }
        return matches;
    }
};

TEST_F(EventFilters, refers_finds_a_record_before_and_after_its_change) {
    const Texts both{"readers/R1", "readers/R2"};
    write("create_loan", R"("record":{"id":"L1","reader":"R1","guarantor":"R2"})");
    EXPECT_EQ(match("refers", both), Texts{"readers/R1"});
    write("update_loan", R"("record":{"id":"L1","reader":"R2"},"revision":1)");
    EXPECT_EQ(match("refers", both), both);
    write("delete_loan", R"("id":"L1")");
    EXPECT_EQ(match("refers", both), Texts{"readers/R2"});
}

TEST_F(EventFilters, refers_finds_the_record_itself_and_wallets) {
    const auto wallet = node.user("alice").wallet();
    write("update_reader",
          fmt::format(R"("record":{{"id":"R1","account":"{}"}},"revision":1)", wallet));
    const Texts wanted{"readers/R1", "wallets/" + wallet};
    EXPECT_EQ(match("refers", wanted), wanted);
}

TEST_F(EventFilters, changed_names_only_the_columns_that_differ) {
    const Texts wanted{"loans", "loans.days", "loans.id", "readers"};
    write("create_loan", R"("record":{"id":"L1","reader":"R1"})");
    EXPECT_EQ(match("changed", wanted), (Texts{"loans", "loans.id"}));
    write("update_loan", R"("record":{"id":"L1","reader":"R1","days":7},"revision":1)");
    EXPECT_EQ(match("changed", wanted), (Texts{"loans", "loans.days"}));
}

TEST_F(EventFilters, refuse_what_is_no_name) {
    for (const char* query : {"refers=readers", "changed=Loans", "changed=loans.", "status=1"})
        EXPECT_EQ(
            node.user("alice").node.send("GET", std::string{"/v1/events?"} + query, {}).status,
            400);
}

}  // namespace

}  // namespace api
