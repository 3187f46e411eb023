// SPDX-License-Identifier: Apache-2.0
// Tests published views through the API, from the source of a contract to the page.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <utility>

#include "api/request.hpp"
#include "client/changes/compared_contract.hpp"
#include "client/client.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/sign_in.hpp"
#include "contract/formats.hpp"
#include "lang/compiler.hpp"
#include "registers/differences/offline_registry.hpp"
#include "test_node/test_node.hpp"

namespace published {

namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;
using testing::ThrowsMessage;

constexpr const char* kLicenceSource = R"(contract office version 1;
collection people keep history 10 years {
    key id: string(1..20);
    trade: string("taxi", "bus");
    desk?: string(1..20);
    until?: date;
    name?: private string(1..100) label "Holder";
    town?: private string(1..100);
    fee?: private decimal(2);
    derived yearly = fee * 12;
    derived grace = until + 30 days;
    create, update, delete, erase by clerk;
}
view "Licences" = people where town != "Oslo" sort -id publish trade, name, fee;
view "Valid" = people where grace >= today + 30 days publish id;
view "Cheap" = people where yearly < 200 sort -yearly publish id, yearly;
view "Internal" = people show name;
labels "de" { "Licences": "Lizenzen"; people.name: "Inhaber"; }
action swap_columns(id: ref people) by clerk {
    let old = people[id];
    delete people[id].town;
    people[id].name = old.town;
    people[id].town = old.name;
}
)";

struct PublishingNode : testing::Test {
    explicit PublishingNode(const test_node::Register& wanted) : node{wanted} {}

    void submit(const std::string& action, const std::string& user = "alice") const {
        node.user(user).submit('[' + action + ']');
    }
    void create(const std::string& members, const std::string& user = "alice") const {
        submit(R"({"action":"create_people","record":{)" + members + "}}", user);
    }
    void edit(const design::Change& change) const {
        node.user("founder").change_register("office", {{"people", change}});
    }
    [[nodiscard]] Json get(const std::string& path, const std::string& user = "founder") const {
        return node.user(user).node.get(path);
    }
    void set(bool is_on, int version = 1, const std::string& user = "founder",
             const std::string& view = "Licences") const {
        const auto body = Json::object(
            {{"collection", "people"}, {"on", is_on}, {"version", version}, {"view", view}});
        client::sign_in(node.user(user).node, "private", &node.user(user).key)
            .post("/v1/published", body);
    }
    [[nodiscard]] api::Response visit(const std::string& query = "",
                                      const std::string& view = "people/Licences") const {
        return node.send({"GET", "/published/" + view, query, "", "", "localhost"});
    }
    /// Returns one column of the JSON, with `-` for null.
    [[nodiscard]] std::string list(const std::string& query = "",
                                   const std::string& column = "name",
                                   const std::string& view = "people/Licences") const {
        const auto response = visit("format=json&" + query, view);
        if (response.status != 200) return std::to_string(response.status);
        const auto answer = base::parse_json(response.body).value();
        std::string texts;
        for (const Json& record : client::list_of(answer, "records")) {
            const Json& value = client::member_of(record, column);
            texts += (texts.empty() ? "" : " ") + (value.is_null() ? "-" : *value.string());
        }
        return texts;
    }
    [[nodiscard]] std::string state() const {
        return client::text_of(client::list_of(get("/v1/published"), "views").at(0), "state");
    }

    test_node::TestNode node;
};

struct PublishedViews : PublishingNode {
    PublishedViews() : PublishingNode{{kLicenceSource, {{"alice", {"clerk", "reads_people"}}}}} {
        create(
            R"("id":"K1","trade":"taxi","desk":"attic","name":"Zoe","town":"Kiel","fee":"9.00")");
        create(R"("id":"K2","trade":"taxi","name":"Tom","town":"Oslo","fee":"20.00")");
        create(R"("id":"K3","trade":"taxi","name":"Éva","town":"Kiel","fee":"10.50")");
        create(R"("id":"K4","trade":"bus","name":"Max","town":"Turku")");
    }
};

TEST_F(PublishedViews, escape_a_text_that_looks_like_a_mark_only_in_the_csv_file) {
    create(R"("id":"K9","trade":"bus","name":"#erased","town":"Kiel")");
    set(true);
    EXPECT_THAT(visit("format=csv").body, HasSubstr("bus,'#erased,"));
    EXPECT_THAT(visit().body, HasSubstr(">#erased<"));
}

// Threat: majority-publishes
TEST_F(PublishedViews, are_on_only_as_the_manager_has_seen_them) {
    const auto expect_unknown = [&](const std::string& view) {
        for (const char* query : {"", "format=json", "format=csv&sort=town", "page=0"}) {
            const auto unknown = visit(query, "nothing/None");
            const auto response = visit(query, view);
            EXPECT_EQ(response.status, 404);
            EXPECT_EQ(response.body, unknown.body);
            EXPECT_EQ(response.headers, unknown.headers);
        }
    };
    expect_unknown("people/Licences");
    EXPECT_THAT([&] { set(true, 1, "alice"); },
                ThrowsMessage<client::RefusedError>(HasSubstr("Only a confirmed manager")));
    EXPECT_THROW((void)get("/v1/published/people/Licences", "alice"), client::RefusedError);
    EXPECT_THROW(set(true, 1, "founder", "Internal"), client::RefusedError);
    const auto preview = get("/v1/published/people/Licences?format=json");
    set(true);
    EXPECT_EQ(state(), "on");
    EXPECT_EQ(visit("format=json").body, base::write_json(preview) + '\n');
    expect_unknown("people/Valid");
    expect_unknown("people/Internal");

    edit(design::RenameColumn{"name", "Called"});
    EXPECT_EQ(state(), "outdated");
    expect_unknown("people/Licences");
    EXPECT_THAT([&] { set(true, 1); },
                ThrowsMessage<client::RefusedError>(HasSubstr("the version 2")));
    set(true, 2);
    EXPECT_EQ(list("", "called"), "Max Éva Zoe");
    set(false);
    EXPECT_EQ(state(), "off");
    expect_unknown("people/Licences");
}

// Threat: unpublished-value
TEST_F(PublishedViews, search_sort_and_filter_only_what_is_published) {
    set(true);
    EXPECT_EQ(list(), "Max Éva Zoe");
    EXPECT_EQ(list("sort=-name"), "Zoe Max Éva");
    EXPECT_EQ(list("sort=fee", "fee"), "9.00 10.50 -");
    EXPECT_EQ(list("q=eva+tax"), "Éva");
    EXPECT_EQ(list("where.trade=taxi&lt.fee=10"), "Zoe");
    EXPECT_EQ(list("limit=2&page=2"), "Zoe");
    EXPECT_EQ(list("page=9"), "");
    for (const char* query : {"q=kiel", "q=attic", "q=k1", "q=tom", "where.name=Tom", "q=%25"})
        EXPECT_EQ(list(query), "") << query;
    for (const char* query : {"sort=key", "sort=id", "sort=-", "where.desk=attic", "refers.id=K1",
                              "empty.town=true", "lt.fee=x", "wher.name=x", "limit=1001", "q=%ff"})
        EXPECT_EQ(list(query), "400") << query;
    EXPECT_EQ(visit("at=1&key=K2&view=Internal").body, visit().body);
    for (const char* query : {"", "format=csv", "format=json", "sort=tow", "where.des=1"})
        for (const char* hidden :
             {"K1", "attic", "desk", "Kiel", "town", "Tom", "alice", "revision"})
            EXPECT_THAT(visit(query).body, Not(HasSubstr(hidden))) << query;
}

TEST_F(PublishedViews, refuse_a_filter_without_its_prefix) {
    set(true);
    for (const char* query : {"name=Zoe", "format=csv&name=Zoe", "format=json&name=Zoe"}) {
        const auto response = visit(query);
        EXPECT_EQ(response.status, 400) << query;
        EXPECT_THAT(response.body, HasSubstr("where.name"));
    }
    for (const char* query : {"utm_source=mail", "town=Kiel"}) {
        EXPECT_EQ(visit(query).status, 200) << query;
        EXPECT_THAT(visit(std::string{"format=json&"} + query).body, HasSubstr("where.COLUMN"));
    }
}

TEST_F(PublishedViews, lose_a_value_at_once_if_it_is_erased_or_misplaced) {
    set(true);
    EXPECT_EQ(list("q=zoe"), "Zoe");
    submit(R"({"action":"erase_people","id":"K1","erased":["name"]})");
    EXPECT_EQ(list("q=zoe"), "");
    EXPECT_EQ(list(), "Max Éva -");
    submit(R"({"action":"erase_people","id":"K2","erased":["town"]})");
    EXPECT_EQ(list(), "Max Éva -") << "an unknown value meets no condition";
    submit(R"({"action":"swap_columns","id":"K4"})");
    EXPECT_EQ(list(), "Éva -");
}

TEST_F(PublishedViews, show_a_derived_column_without_its_inputs) {
    set(true, 1, "founder", "Cheap");
    EXPECT_EQ(list("", "yearly", "people/Cheap"), "126.00 108.00 0.00");
    EXPECT_EQ(list("sort=fee", "id", "people/Cheap"), "400");
    EXPECT_THAT(visit("format=json", "people/Cheap").body, Not(HasSubstr("10.50")));
    submit(R"({"action":"erase_people","id":"K1","erased":["fee"]})");
    EXPECT_EQ(list("", "id", "people/Cheap"), "K3 K4");
}

TEST_F(PublishedViews, follow_the_day_of_the_node) {
    const auto day = node.clock().now().seconds / contract::kSecondsPerDay;
    create(R"("id":"K5","trade":"bus","until":")" + contract::write_date(day + 1).value() + '"');
    set(true, 1, "founder", "Valid");
    EXPECT_EQ(list("", "id", "people/Valid"), "K5");
    node.clock().sleep_for(std::chrono::days{2});
    EXPECT_EQ(list("", "id", "people/Valid"), "");
    EXPECT_EQ(list("today=2000-01-01", "id", "people/Valid"), "400");
}

TEST_F(PublishedViews, keep_text_as_text) {
    create(R"("id":"K5","trade":"bus","name":"=1+<b>\"&","town":"Kiel")");
    set(true);
    EXPECT_THAT(visit().body, HasSubstr(">=1+&lt;b&gt;&quot;&amp;</td>"));
    for (const char* query : {"q=%22%3E%3Cb%3E", "ne.name=%22%3E%3Cb%3E", "sort=%3Cb%3E"})
        EXPECT_THAT(visit(query).body, Not(HasSubstr("<b>"))) << query;
    EXPECT_THAT(visit("format=csv&limit=1").body,
                testing::AllOf(HasSubstr("Trade,Holder,Fee"), HasSubstr("'=1+"), HasSubstr("Zoe")));
    EXPECT_THAT(visit("lang=de&limit=1&page=2").body,
                testing::AllOf(HasSubstr("<title>Lizenzen<"), HasSubstr(">Inhaber<"),
                               HasSubstr(R"("?lang=de&amp;limit=1&amp;page=3">Weiter)")));
}

constexpr const char* kHolderSource = R"(contract office version 1;
collection towns {
    key id: string(1..20);
    size: string("s", "l");
    create by clerk;
}
collection holders owned {
    key id: string(1..20);
    partner: organisation;
    town?: ref towns;
    name?: private(owner, partner) string(1..100);
    phone?: private(owner, partner) string(1..20);
    create, update, erase by clerk;
}
collection people {
    key id: string(1..20);
    holder?: ref(any) holders;
    create, update by clerk;
}
view "Licences" = people publish id, holder.name, holder.town.size;
labels { towns.size."l": "City"; }
)";

struct LinkedPublishedViews : PublishingNode {
    LinkedPublishedViews()
        : PublishingNode{{kHolderSource,
                          {{"alice", {"clerk"}}, {"bob", {"clerk"}}},
                          {{"alpha", {"founder", "alice"}}, {"beta", {"bob"}}}}} {
        set_roles(R"("give":["reads_holders"],"take":[])");
        submit(R"({"action":"create_town","record":{"id":"Kiel","size":"l"}})");
        add_holder(R"("id":"H1","partner":"beta","name":"Zoe","phone":"5551")", "alice");
        add_holder(R"("id":"H2","partner":"beta","name":"Tom")", "alice");
        create(R"("id":"K1","holder":"H1")");
        set(true);
    }
    void set_roles(const std::string& lists) const {
        submit(fmt::format(R"({{"action":"staff.set_roles",{},"wallet":"{}"}})", lists,
                           node.user("founder").wallet()),
               "founder");
    }
    void add_holder(const std::string& members, const std::string& user) const {
        submit(R"({"action":"create_holder","record":{"town":"Kiel",)" + members + "}}", user);
    }
    [[nodiscard]] std::string list_names(const std::string& query = "") const {
        return list(query, "holder.name");
    }
};

// Threat: unpublished-value
TEST_F(LinkedPublishedViews, show_only_the_chosen_columns_of_referenced_records) {
    create(R"("id":"K2")");
    EXPECT_EQ(list_names("sort=-holder.name"), "- Zoe");
    EXPECT_EQ(list_names("where.holder.name=Zoe&q=city"), "Zoe");
    EXPECT_THAT(visit("format=csv").body,
                HasSubstr("ID,Holder: Name,Holder: Town: Size\nK1,Zoe,City"));
    EXPECT_THAT(visit("").body,
                HasSubstr(R"(<td data-label="Name">Zoe</td><td data-label="Size">)"));
    for (const char* query : {"q=tom", "q=5551", "q=h1", "q=kiel"})
        EXPECT_EQ(list_names(query), "");
    EXPECT_EQ(list_names("where.holder.phone=5551"), "400");
    (void)get("/v1/published/people/Licences");
    EXPECT_THAT(base::write_json(get("/v1/reads")), HasSubstr("holders"));
    submit(R"({"action":"erase_holder","id":"H1","erased":["name"]})");
    EXPECT_EQ(list_names(), "- -");
    set_roles(R"("give":[],"take":["reads_holders"])");
    EXPECT_EQ(list_names(), "503");
}

// Threat: majority-publishes
TEST_F(LinkedPublishedViews, show_nothing_of_another_organisation_or_by_its_choice) {
    add_holder(R"("id":"H3","partner":"alpha","name":"Max")", "bob");
    EXPECT_THAT(base::write_json(get("/v1/private/holders")), HasSubstr("Max"));
    create(R"("id":"K2","holder":"H3")");
    create(R"("id":"K3","holder":"H2")", "bob");
    EXPECT_EQ(list_names(), "Zoe - -");
    EXPECT_EQ(list("", "holder.town.size"), "l - l");
    submit(R"({"action":"update_people","record":{"id":"K1","holder":"H2"},"revision":1})", "bob");
    EXPECT_EQ(list_names(), "- - -");
}

// Threat: majority-publishes
TEST_F(LinkedPublishedViews, stay_on_until_any_version_is_related) {
    edit(design::AddColumn{"Desk"});
    EXPECT_EQ(list_names(), "Zoe");
    edit(design::SetRight{"update", {"cashier"}, {"desk"}});
    edit(design::RenameColumn{"desk", "Room"});
    EXPECT_EQ(state(), "on");

    const auto seen = client::text_of(get("/v1/contracts/office"), "source");
    edit(design::SetRight{"update", {"cashier"}, {"holder"}});
    node.user("founder").register_source(lang::with_version(seen, 6));
    EXPECT_EQ(list_names(), "404");
    EXPECT_EQ(state(), "outdated");
    set(true, 6);
    set(false, 6);
    node.user("founder").register_source(lang::with_version(seen, 7));
    EXPECT_EQ(state(), "off");
}

// Threat: majority-publishes
TEST_F(LinkedPublishedViews, end_with_a_version_whose_code_is_not_that_of_its_source) {
    const auto& admin = node.user("founder");
    const auto text = lang::with_version(kHolderSource, 2);
    client::Source source{"office.jot", text, lang::compile(text).value()};
    for (auto& action : source.contract.actions) action.roles.clear();
    client::ComparedContract compared{admin.node, source};
    compared.draft = registers::make_contract_draft(source.contract, text);
    admin.submit(
        base::write_json(client::upload_contract(admin.node, admin.key, source, compared)));
    EXPECT_EQ(state(), "outdated");
}

constexpr const char* kOwnedLicenceSource = R"(contract office version 1;
collection people owned {
    key id: string(1..20);
    trade: string("taxi", "bus");
    buyer: organisation;
    name?: private(owner, buyer) string(1..100);
    derived is_taxi = trade == "taxi";
    create, update by clerk;
}
view "Licences" = people where is_taxi publish id, name;
action assign(id: string(1..20)) by clerk for any owner { people[id].trade = "taxi"; }
)";

struct OwnedPublishedViews : PublishingNode {
    OwnedPublishedViews()
        : PublishingNode{{kOwnedLicenceSource,
                          {{"alice", {"clerk"}}, {"bob", {"clerk"}}},
                          {{"alpha", {"founder", "alice"}}, {"beta", {"bob"}}}}} {}

    void change_staff(const std::string& user, const std::string& members) const {
        submit(fmt::format(R"({{{},"wallet":"{}"}})", members, node.user(user).wallet()),
               "founder");
    }
};

// Threat: majority-publishes
TEST_F(OwnedPublishedViews, need_a_manager_and_have_only_what_the_organisation_has_chosen) {
    change_staff("founder", R"("action":"staff.set_roles","give":["reads_people"],"take":[])");
    create(R"("id":"K1","trade":"taxi","buyer":"beta","name":"Zoe")");
    create(R"("id":"K2","trade":"bus","buyer":"beta","name":"Tom")");
    create(R"("id":"K3","trade":"taxi","buyer":"alpha","name":"Max")", "bob");
    EXPECT_THAT(base::write_json(get("/v1/private/people")), HasSubstr("Max"));
    EXPECT_EQ(list(), "404") << "to propose a version is not to switch it on";
    change_staff("alice", R"("action":"staff.set_manager","manager":true)");
    change_staff("founder", R"("action":"staff.set_manager","manager":false)");
    for (const char* user : {"founder", "bob"})
        EXPECT_THROW(set(true, 1, user), client::RefusedError);
    set(true, 1, "alice");
    EXPECT_EQ(list(), "Zoe");
    submit(R"({"action":"assign","id":"K2"})", "bob");
    EXPECT_EQ(list(), "Zoe -");

    submit(R"({"action":"staff.set_roles","give":[],"take":["reads_people"],"wallet":")" +
           node.user("founder").wallet() + R"("})");
    EXPECT_EQ(list(), "503");
    EXPECT_THAT(base::write_json(get("/v1/published", "alice")), HasSubstr("reads_people"));
}

}  // namespace

}  // namespace published
