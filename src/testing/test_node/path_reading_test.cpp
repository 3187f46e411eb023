// SPDX-License-Identifier: Apache-2.0
// Tests `read` rights and views whose conditions are about other records, through the API.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <tuple>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "contract/formats.hpp"
#include "test_node/test_node.hpp"

namespace api {

namespace {

namespace loose = base::loose;
using base::Json;
using testing::HasSubstr;

constexpr const char* kClaimsSource = R"(contract office version 1;
collection holders {{ key id: string(1..9); district?: private string("North", "South");
    zone: int default 1; create, update, erase by clerk; }}
collection licences {{ key id: string(1..9); holder: ref holders; agent?: wallet; ends?: time;
    level: int default 2; create, update by clerk; }}
collection claims {0} keep history {{ key id: string(1..9); licence?: ref licences;
    amount: private{1} int; create, update, erase by clerk;
    read by north if licence.holder.district == "North";
    read by agent if licence.agent == caller; }}
collection terms {{ key id: int; person: wallet; began: int; ended?: int; create by clerk; }}
view "North" = claims where licence.holder.district == "North";
view "Mine" attention = claims where licence.agent == caller;
view "Running" = claims where licence.ends > now;
view "Unused" = licences where !exists(claims by licence where id != "B") &&
    exists(terms where person == caller && began <= licences.level && !(ended <= licences.level));
)";

/// Alice is a clerk, Bob reads the North, and Carol is the agent of the licence S.  The claim A is
/// in the North, B is in the South, and C has no licence.
struct PathReading : testing::Test {
    explicit PathReading(bool is_owned = false) : node{describe_network(is_owned)} {
        if (is_owned)
            submit(
                "founder",
                fmt::format(R"("action":"staff.set_roles","give":["reads_claims","reads_holders"],)"
                            R"("take":[],"wallet":"{}")",
                            wallet("founder")));
        create("holder", R"("id":"N","district":"North")");
        create("holder", R"("id":"S","district":"South")");
        create("licence", R"("id":"N","holder":"N")");
        create("licence", R"("id":"S","holder":"S","agent":")" + wallet("carol") + '"');
        create("claim", R"("id":"A","licence":"N","amount":10)");
        create("claim", R"("id":"B","licence":"S","amount":20)");
        create("claim", R"("id":"C","amount":30)");
    }

    static test_node::Register describe_network(bool is_owned) {
        test_node::Register wanted{
            fmt::format(kClaimsSource, is_owned ? "owned," : "", is_owned ? "(owner)" : ""),
            {{"alice", {"clerk", "reads_claims"}},
             {"bob", {"north"}},
             {"carol", {"agent"}},
             {"dave", {"clerk"}}}};
        if (!is_owned) return wanted;
        wanted.organisations["alpha"] = {"founder", "alice", "bob", "carol"};
        wanted.users["alice"].insert("reads_holders");
        return wanted;
    }
    [[nodiscard]] std::string wallet(const std::string& user) const {
        return node.user(user).wallet();
    }
    [[nodiscard]] Json get(const std::string& user, const std::string& path) const {
        return node.user(user).node.get(path);
    }
    void submit(const std::string& user, const std::string& members) const {
        node.user(user).submit("[{" + members + "}]");
    }
    void create(const std::string& noun, const std::string& members) const {
        submit("alice", fmt::format(R"("action":"create_{}","record":{{{}}})", noun, members));
    }
    void update(const std::string& noun, const std::string& key, const std::string& members,
                const std::string& user = "alice") const {
        const auto stored = get(user, fmt::format("/v1/state/{}s/{}", noun, key));
        submit(user, fmt::format(R"("action":"update_{}","revision":{},"record":{{"id":"{}",{}}})",
                                 noun, client::number_of(stored, "revision"), key, members));
    }
    /// Returns the keys of a list, and a `?` for each undecided record.
    [[nodiscard]] std::string keys(const std::string& user, const std::string& path) const {
        const auto list = get(user, "/v1/" + path);
        std::string found;
        for (const Json& row : client::list_of(list, "records"))
            found += client::text_of(row, "key");
        return found.append(static_cast<std::size_t>(loose::number_or(list, "undecided", 0)), '?');
    }
    /// Returns the claims that a user reads.  Lists, filters and single values must agree.
    [[nodiscard]] std::string opened(const std::string& user, const std::string& query = "") const {
        auto listed = keys(user, "private/claims?" + query);
        EXPECT_EQ(keys(user, "private/claims?gt.amount=1&" + query), listed);
        for (const char* key : {"A", "B", "C"}) {
            const auto one = get(user, fmt::format("/v1/private/claims?key={}&{}", key, query));
            EXPECT_EQ(base::write_json(*one.find("private")).contains("\"value\""),
                      listed.contains(key))
                << key;
        }
        return listed;
    }

    test_node::TestNode node;
};

// Threat: hidden-value-inferred
TEST_F(PathReading, follows_each_change_of_a_record_on_the_path_at_once) {
    EXPECT_EQ(opened("bob") + ' ' + opened("carol"), "A B");
    EXPECT_THROW(std::ignore = get("bob", "/v1/private/holders"), client::RefusedError);
    update("holder", "S", R"("district":"North")");
    EXPECT_EQ(opened("bob"), "AB");
    submit("alice", R"("action":"erase_holder","id":"N","erased":["district"])");
    EXPECT_EQ(opened("bob"), "B");
    update("licence", "S", R"("holder":"N")");
    EXPECT_EQ(opened("bob") + opened("carol"), "");
    update("licence", "N", R"("holder":"S")");
    update("claim", "C", R"("licence":"N")");
    EXPECT_EQ(opened("bob"), "AC");
}

TEST_F(PathReading, tells_a_preview_nothing_about_a_column_that_its_viewer_lacks) {
    EXPECT_EQ(opened("founder", "as=" + wallet("bob")), "A");
    EXPECT_EQ(opened("alice", "as=" + wallet("bob")), "");
    EXPECT_EQ(opened("alice", "as=" + wallet("carol")), "B");
}

TEST_F(PathReading, takes_a_value_out_of_a_saved_filter_when_its_row_closes) {
    const auto bob = client::sign_in(node.user("bob").node, "private", &node.user("bob").key);
    bob.post("/v1/own-views", base::parse_json(R"({"base":"","collection":"claims","id":"a",
        "name":"","query":"","filters":[{"member":"amount","op":"in","values":[10]}]})")
                                  .value());
    EXPECT_THAT(base::write_json(bob.get("/v1/own-views")), HasSubstr("[10]"));
    update("holder", "N", R"("district":"South")");
    EXPECT_THAT(base::write_json(bob.get("/v1/own-views")), testing::Not(HasSubstr("[10]")));
}

TEST_F(PathReading, in_a_view_uses_the_rights_of_the_caller_and_the_records_of_its_height) {
    EXPECT_EQ(keys("founder", "private/claims?view=North"), "A");
    EXPECT_EQ(keys("alice", "private/claims?view=North"), "??");
    EXPECT_EQ(keys("carol", "records/claims?view=Mine"), "B");
    EXPECT_THAT(base::write_json(get("carol", "/v1/attention/views")), HasSubstr(R"("count":1)"));
    const auto height = client::number_of(get("alice", "/v1/records/claims"), "height");
    const auto ends = contract::write_instant(node.clock().now().seconds + 120).value();
    update("licence", "S", R"("holder":"N","ends":")" + ends + '"');
    EXPECT_EQ(keys("founder", "private/claims?view=North"), "AB");
    EXPECT_EQ(keys("founder", fmt::format("private/claims?view=North&at={}", height)), "A");
    EXPECT_EQ(keys("alice", "records/claims?view=Running"), "B");
    node.clock().sleep_for(std::chrono::minutes{3});
    EXPECT_EQ(keys("alice", "records/claims?view=Running"), "");
}

TEST_F(PathReading, in_a_view_can_search_other_collections) {
    int id = 0;
    for (const auto& [user, term] : {std::pair{"alice", R"("began":1)"},
                                     {"bob", R"("began":2,"ended":3)"},
                                     {"carol", R"("began":1,"ended":2)"},
                                     {"carol", R"("began":3)"}})
        create("term", fmt::format(R"("id":{},"person":"{}",{})", ++id, wallet(user), term));
    const std::string view = "records/licences?view=Unused";
    EXPECT_EQ(keys("alice", view) + keys("bob", view), "SS");
    EXPECT_EQ(keys("carol", view) + keys("dave", view), "");
    update("claim", "A", R"("licence":"S")");
    EXPECT_EQ(keys("alice", view), "N");
}

TEST_F(PathReading, follows_the_changes_of_the_designer) {
    const auto& admin = node.user("founder");
    const auto rename = [](const char* collection, const std::string& name) {
        return design::Edit{collection, design::RenameColumn{name, "The " + name}};
    };
    admin.change_register("office", {rename("holders", "district"), rename("licences", "holder"),
                                     rename("claims", "licence"), rename("licences", "level"),
                                     rename("terms", "ended")});
    EXPECT_EQ(opened("bob") + keys("founder", "private/claims?view=North"), "AA");
    const registers::Condition zone{"the_licence.the_holder.zone", registers::Operator::eq, "1"};
    admin.change_register("office", {{"claims", design::SetRight{"read", {"agent"}, {}, {zone}}}});
    EXPECT_EQ(opened("carol"), "AB");
    EXPECT_ANY_THROW(admin.change_register("office", {{"holders", design::RemoveColumn{"zone"}}}));
}

/// Dave is the only one who is not staff.
struct OwnedPathReading : PathReading {
    OwnedPathReading() : PathReading{true} {}
};

TEST_F(OwnedPathReading, opens_no_row_whose_path_an_outsider_has_changed) {
    EXPECT_EQ(opened("bob"), "A");
    update("holder", "S", R"("district":"North")", "dave");
    EXPECT_EQ(opened("bob"), "A");
    update("licence", "S", R"("holder":"N")", "dave");
    EXPECT_EQ(opened("bob"), "A");
    update("licence", "S", R"("holder":"S")");
    update("licence", "S", R"("holder":"N")");
    EXPECT_EQ(opened("bob"), "AB");
}

}  // namespace

}  // namespace api
