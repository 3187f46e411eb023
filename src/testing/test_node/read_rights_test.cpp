// SPDX-License-Identifier: Apache-2.0
// Tests `read` rights through the API, because they span the modules `api` and `read_model`.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <tuple>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "contract/disclosure.hpp"
#include "test_node/test_node.hpp"
#include "testnet/testnet.hpp"

namespace api {

namespace {

namespace loose = base::loose;
using base::Json;
using testing::HasSubstr;
using testing::ThrowsMessage;

constexpr const char* kInspectedSource = R"(contract office version 1;
collection people title "{name}", keep history 10 years {
    key id: string(1..20);
    section: string(1..20);
    name?: private string(1..100);
    town?: private string(1..100);
    fee?: private int(0..999);
    due?: date;
    assigned?: wallet;
    derived twice = fee * 2;
    create, update, delete, erase by clerk;
    read name by trainee;
    read by inspector if town == "Kiel";
}
collection visits {
    key id: string(1..20);
    person: ref people;
    create by clerk;
}
view "Rowers" attention = people where section == "rowing";
action swap_columns(id: ref people) by clerk {
    let old = people[id];
    delete people[id].town;
    people[id].name = old.town;
    people[id].town = old.name;
}
action swap_names(one: ref people, other: ref people) by clerk {
    let old = people[one];
    people[one].name = people[other].name;
    people[other].name = old.name;
}
)";

std::string replace_each(std::string text, const std::string& old, const std::string& next) {
    for (auto at = text.find(old); at != std::string::npos; at = text.find(old, at + next.size()))
        text.replace(at, old.size(), next);
    return text;
}

/// Alice is a clerk, Bob an inspector, and Carol a trainee.
struct ReadingRights : testing::Test {
    explicit ReadingRights(const test_node::Register& wanted = {kInspectedSource,
                                                                {{"alice",
                                                                  {"clerk", "reads_people"}},
                                                                 {"bob", {"inspector"}},
                                                                 {"carol", {"trainee"}}}})
        : source{wanted.source}, node{wanted} {
        submit("alice", R"(
            {"action":"create_people",
             "record":{"id":"A","section":"rowing","name":"Zoe","town":"Kiel","fee":30}},
            {"action":"create_people",
             "record":{"id":"B","section":"rowing","name":"Tom","town":"Oslo","fee":20}},
            {"action":"create_people",
             "record":{"id":"C","section":"sailing","name":"Eva","town":"Kiel","fee":10}})");
    }

    Json submit(const std::string& user, const std::string& actions) const {
        return node.user(user).submit('[' + actions + ']');
    }
    void update(const std::string& user, const std::string& key, const std::string& members) const {
        submit(user, fmt::format(
                         R"({{"action":"update_people","revision":{},"record":{{"id":"{}",{}}}}})",
                         revision_of(key), key, members));
    }
    [[nodiscard]] std::int64_t revision_of(const std::string& key) const {
        return loose::number_or(get("alice", "/v1/state/people/" + key), "revision", 0);
    }
    void change_source(const std::string& old, const std::string& next) {
        source = replace_each(replace_each(source, old, next), fmt::format("version {};", version),
                              fmt::format("version {};", version + 1));
        ++version;
        node.user("founder").register_source(source);
    }
    Json get(const std::string& user, const std::string& path) const {
        return node.user(user).node.get(path);
    }
    Json post(const std::string& user, const std::string& path, const std::string& body) const {
        return client::sign_in(node.user(user).node, "private", &node.user(user).key)
            .post(path, base::parse_json(body).value());
    }
    [[nodiscard]] std::string text(const std::string& user, const std::string& path) const {
        return base::write_json(get(user, path));
    }
    /// Returns the keys of a list in its order.
    [[nodiscard]] std::string keys(const std::string& user, const std::string& query = "") const {
        const auto list = get(user, "/v1/private/people?" + query);
        std::string found;
        for (const Json& row : *list.find("records")->array()) found += *row.find("key")->string();
        EXPECT_EQ(loose::number_or(list, "total", std::ssize(found)), std::ssize(found)) << query;
        return found;
    }
    /// Returns the private values of an answer, sorted and each once.
    [[nodiscard]] std::string values(const std::string& user,
                                     const std::string& path = "/v1/private/people") const {
        const auto answer = get(user, path);
        std::set<std::string> found;
        for (const auto& item : loose::members_or_none(answer, "private"))
            if (const Json* value = item.value.find("value"))
                found.insert(value->string() ? *value->string() : base::write_json(*value));
        std::string joined;
        for (const auto& one : found) joined += (joined.empty() ? "" : " ") + one;
        return joined;
    }

    std::string source;
    int version = 1;
    test_node::TestNode node;
};

// Threat: hidden-value-inferred
TEST_F(ReadingRights, let_no_other_column_or_row_show) {
    EXPECT_EQ(values("carol"), "Eva Tom Zoe");
    EXPECT_EQ(keys("carol", "sort=name"), "CBA");
    EXPECT_EQ(keys("carol", "q=%22tom%22"), "B");
    EXPECT_EQ(keys("carol", "sort=twice"), "ABC");
    for (const char* query : {"q=kiel", "gt.twice=1"}) EXPECT_EQ(keys("carol", query), "") << query;
    for (const char* query : {"sort=fee", "where.town=Kiel", "gt.fee=15"})
        EXPECT_THROW(std::ignore = keys("carol", query), client::RefusedError) << query;
    const std::string totals = "/v1/totals/people/private?group=town&of=fee,twice";
    EXPECT_THAT(text("carol", totals), testing::Not(testing::ContainsRegex("Kiel|60")));

    EXPECT_EQ(values("bob"), "10 30 Eva Kiel Zoe");
    EXPECT_EQ(keys("bob", "sort=twice") + keys("bob", "where.section=rowing"), "CAA");
    EXPECT_EQ(keys("bob", "key=B"), "B");
    EXPECT_EQ(keys("bob", "key=B&q=tom") + keys("bob", "key=B&where.fee=20"), "");
    EXPECT_THAT(text("bob", totals), testing::ContainsRegex(R"("sum":"?40.*"sum":"?80.*Kiel)"));
    EXPECT_THAT(text("bob", "/v1/keys/people/private"), HasSubstr(R"(["A","C"])"));
    EXPECT_THAT(text("bob", "/v1/attention/views"), HasSubstr(R"("count":1)"));
    for (const std::string path : {"?key=B", "/B", "/B/history"})
        EXPECT_EQ(values("bob", "/v1/private/people" + path), "") << path;
    EXPECT_EQ(values("bob", "/v1/private/people/A"), "30 Kiel Zoe");

    submit("alice", R"({"action":"create_visit","record":{"id":"V","person":"B"}})");
    const std::string titles = "/v1/records/visits?titles=true&linked=true&q=tom";
    EXPECT_THAT(text("carol", titles), HasSubstr(R"("total":1)"));
    EXPECT_THAT(text("bob", titles), HasSubstr(R"("total":0)"));

    const auto as_bob = "/v1/private/people?as=" + node.user("bob").wallet();
    EXPECT_EQ(values("alice", as_bob), values("bob"));
    EXPECT_THROW(get("carol", as_bob), client::RefusedError);
    EXPECT_THROW(get("bob", "/v1/private/people?as=" + node.user("alice").wallet()),
                 client::RefusedError);

    const auto views = post("bob", "/v1/own-views", R"({"id":"a","collection":"people","name":"",
        "base":"","query":"","filters":[{"member":"name","op":"in","values":["Tom","Zoe"]}]})");
    EXPECT_THAT(base::write_json(views), HasSubstr(R"(["Zoe"])"));
    EXPECT_EQ(get("bob", "/v1/own-views"), views);
}

// Threat: hidden-value-inferred
TEST_F(ReadingRights, also_hold_when_derived_columns_read_whole_columns) {
    change_source("read name by trainee;",
                  R"(read name by trainee; read fee by trainee if town == "Kiel";)");
    std::string rows = "id,section,town,fee\n";
    for (int row = 0; row < 250; ++row)
        rows += fmt::format("P{},rowing,{},1\n", row, row % 2 == 0 ? "Kiel" : "Oslo");
    node.user("alice").import_table("people", rows);
    EXPECT_THAT(text("carol", "/v1/private/people?limit=0&where.twice=2"),
                HasSubstr(R"("total":125,"undecided":126)"));
}

TEST_F(ReadingRights, add_up_and_let_their_holder_write) {
    update("alice", "B",
           R"("section":"rowing","due":"2090-01-01","assigned":")" + node.user("carol").wallet() +
               '"');
    change_source(R"(read by inspector if town == "Kiel";)", R"(
        read name by inspector if section == "sailing";
        read fee by inspector if section in ["sailing", "rowing"];
        read fee by trainee if assigned == caller;
        read town by trainee if due < today;
        update town by trainee;)");
    EXPECT_EQ(keys("bob") + keys("bob", "q=eva") + keys("bob", "q=zoe"), "ABCC");
    EXPECT_EQ(values("bob"), "10 20 30 Eva");
    EXPECT_EQ(values("carol", "/v1/private/people?today=2099-01-01"), "20 Eva Tom Zoe");
    EXPECT_EQ(keys("carol", "gt.fee=0"), "B");
    update("carol", "A", R"("section":"rowing","town":"Turku")");
    EXPECT_EQ(values("alice", "/v1/private/people/A"), "30 Turku Zoe");
    EXPECT_THAT(text("bob", "/v1/rights?wallet=" + node.user("carol").wallet()),
                testing::AllOf(
                    HasSubstr(R"("erase":[],"read":{"access":"part","rules":[{"columns":["name"])"),
                    HasSubstr(R"("update":[{"columns":["town"]}])")));
    EXPECT_THAT(text("alice", "/v1/rights"),
                HasSubstr(R"(["section","name","town","fee","due","assigned"])"));
    EXPECT_THAT(text("alice", "/v1/rights"), HasSubstr(R"("erase":[{}],"read":{"access":"all"})"));
}

// Threat: value-moved-into-right
TEST_F(ReadingRights, follow_the_present_record_back_to_its_creation) {
    const auto earlier = "at=" + base::write_json(*get("bob", "/v1/status").find("height"));
    update("alice", "A", R"("section":"rowing","town":"Turku")");
    submit("alice", R"({"action":"update_people","revision":1,"reason":"Moved",
                        "record":{"id":"B","section":"rowing","town":"Kiel"}})");
    EXPECT_EQ(keys("bob", earlier), "BC");
    EXPECT_EQ(values("bob", "/v1/private/people/A?" + earlier), "");
    EXPECT_EQ(values("bob", "/v1/private/people/B/history"), "20 Kiel Oslo Tom");
    EXPECT_THAT(values("alice", "/v1/private/people/B/history"), HasSubstr("Moved"));

    submit("alice", R"({"action":"delete_people","id":"C"},
        {"action":"delete_people","id":"A"},
        {"action":"create_people","record":{"id":"A","section":"rowing","town":"Kiel"}})");
    EXPECT_EQ(values("bob", "/v1/change-log/private"), "20 Kiel Oslo Tom");
    submit("alice",
           R"({"action":"create_people","record":{"id":"C","section":"a","town":"Kiel"}})");
    EXPECT_EQ(values("bob", "/v1/private/people?" + earlier), "20 Oslo Tom");
}

// Threat: value-moved-into-right
TEST_F(ReadingRights, open_a_value_only_where_it_was_submitted) {
    const auto version_of_b = get("bob", "/v1/history/people/B").find("versions")->array()->at(0);
    const auto ask = [&](const std::string& user, const std::string& key) {
        const auto& name = loose::part_or_null(version_of_b, {"value", "name"});
        return base::write_json(post(user, "/v1/disclosures",
                                     fmt::format(
                                         R"({{"collection":"people","values":[{{"digest":"{}",
                    "height":0,"key":"{}","transaction":"{}"}}]}})",
                                         *contract::digest_in(name), key,
                                         loose::text_or_empty(version_of_b, "transaction"))));
    };
    EXPECT_THAT(ask("carol", "B"), HasSubstr(R"("Tom")"));
    for (const char* key : {"A", "B", "none"})
        EXPECT_THAT(ask("bob", key), HasSubstr("not_for_you"));

    update("alice", "C", R"("section":"sailing","name":"Kiel","town":"Turku")");
    submit("alice",
           R"({"action":"swap_names","one":"A","other":"B"},{"action":"swap_columns","id":"C"})");
    EXPECT_EQ(values("alice", "/v1/private/people/A"), "30 Kiel Tom");
    EXPECT_EQ(values("bob"), "30 Kiel");
    EXPECT_EQ(keys("bob"), "A") << "a moved value decides no condition";
    EXPECT_EQ(values("carol"), "");
    EXPECT_EQ(keys("bob", "q=tom") + keys("carol", "where.name=Turku"), "");
}

TEST_F(ReadingRights, follow_changed_columns_and_need_the_value_of_a_condition) {
    source = replace_each(source.substr(0, source.find("action ")), "{name}", "{called}");
    source = replace_each(source, R"(== "Kiel")", R"(!= "Oslo")");
    change_source("name?: private string(1..100)", "called?: private string(1..100) was name");
    update("alice", "A", R"("section":"rowing","called":"Ida")");
    EXPECT_EQ(values("carol", "/v1/private/people/A/history"), "Ida Zoe");
    EXPECT_EQ(keys("carol", "sort=called"), "CAB");
    submit("alice", R"({"action":"erase_people","id":"B","erased":["town"]})");
    EXPECT_EQ(keys("bob") + values("bob", "/v1/private/people/B"), "AC");

    source = replace_each(
        source, "town?: private string(1..100);",
        "town?: private string(1..100) replaced by town_2; town_2?: private string(1..9);");
    EXPECT_THAT([&] { node.user("founder").register_source(source); },
                ThrowsMessage<client::RefusedError>(HasSubstr("is being replaced")));
    change_source("if town", "if !exists(town_2); read by inspector if town_2");
    EXPECT_EQ(values("bob"), "");
    update("alice", "C", R"("section":"sailing","town_2":"Turku")");
    EXPECT_EQ(keys("bob"), "C");
    EXPECT_EQ(values("bob", "/v1/private/people/C/history"), "10 Eva Kiel Turku");
}

constexpr const char* kOwnedInspectedSource = R"(contract office version 1;
collection people owned {
    key id: string(1..20);
    section: string(1..20);
    name?: private(owner) string(1..100);
    town?: private(owner) string(1..100);
    fee?: private(owner) int(0..999);
    create, update by clerk;
    read name by inspector if section == "sailing";
}
action assign(id: string(1..20)) by auditor for any owner { people[id].section = "sailing"; }
)";

/// Carol is the only one who is not staff.
struct OwnedReadingRights : ReadingRights {
    OwnedReadingRights()
        : ReadingRights{
              {kOwnedInspectedSource,
               {{"alice", {"clerk"}}, {"bob", {"inspector"}}, {"carol", {"auditor", "inspector"}}},
               {{"alpha", {"founder", "alice", "bob"}}}}} {
        submit("founder",
               R"({"action":"staff.set_roles","give":["reads_people"],"take":[],"wallet":")" +
                   node.user("founder").wallet() + R"("})");
    }

    void decide(const std::string& user, int about, bool is_accepted = true) const {
        post(user, "/v1/rights/acceptances",
             fmt::format(R"({{"contract":"office","version":{},"accepted":{}}})", about,
                         is_accepted));
    }
    void set_manager(const std::string& user, bool is_manager) const {
        submit("founder",
               fmt::format(R"({{"action":"staff.set_manager","manager":{},"wallet":"{}"}})",
                           is_manager, node.user(user).wallet()));
    }
    void expect_closed(const std::string& user, const std::string& why) const {
        EXPECT_THROW(get(user, "/v1/private/people"), client::RefusedError);
        EXPECT_THAT(text(user, "/v1/rights"), HasSubstr(R"("why":")" + why));
    }
};

// Threat: majority-widens-readers
TEST_F(OwnedReadingRights, need_a_confirmed_manager_for_each_version) {
    EXPECT_EQ(values("bob"), "Eva") << "the manager has proposed this version";
    expect_closed("carol", "other_organisation");
    decide("founder", 1, false);
    expect_closed("bob", "not_accepted");
    decide("founder", 1);
    set_manager("alice", true);
    set_manager("founder", false);
    EXPECT_EQ(values("bob"), "Eva");

    change_source("read name", "read name, town");
    expect_closed("bob", "not_accepted");
    const auto& carol = node.user("carol");
    const auto consent =
        testnet::sign_staff(carol.key, "carol", "alpha", client::request_network_id(carol.node),
                            node.clock().now(), ledger::Post::manager);
    submit("founder", R"({"action":"organisation.appoint","organisation":"alpha","token":")" +
                          consent + R"("})");
    node.clock().sleep_for(std::chrono::days{8});
    submit("carol", R"({"action":"organisation.accept","organisation":"alpha"})");
    for (const char* user : {"founder", "bob", "carol"})
        EXPECT_THAT([&] { decide(user, 2); },
                    ThrowsMessage<client::RefusedError>(HasSubstr("Only a manager")));
    EXPECT_THAT([&] { decide("alice", 1); },
                ThrowsMessage<client::RefusedError>(HasSubstr("the version 2")));
    decide("alice", 2);
    EXPECT_EQ(values("bob"), "Eva Kiel");
    submit("carol", R"({"action":"staff.set_roles","give":["inspector"],"take":[],"wallet":")" +
                        carol.wallet() + R"("})");
    expect_closed("carol", "unconfirmed");
}

// Threat: majority-widens-readers
TEST_F(OwnedReadingRights, leave_a_row_closed_whose_condition_an_outsider_has_changed) {
    submit("carol", R"({"action":"assign","id":"A"})");
    update("alice", "A", R"("section":"sailing","fee":31)");
    update("alice", "B", R"("section":"sailing")");
    EXPECT_EQ(values("bob"), "Eva Tom");
    EXPECT_EQ(keys("bob", "q=zoe") + keys("bob", "q=tom"), "B");
}

}  // namespace

}  // namespace api
