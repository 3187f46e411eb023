// SPDX-License-Identifier: Apache-2.0
// Tests forms through the API, from the source of a contract to the entry in the inbox.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "api/request.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "test_node/test_node.hpp"

namespace published {

namespace {

using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::ThrowsMessage;

constexpr const char* kApplicationSource = R"(contract office version 1;
utc_offset "+01:00";
collection people keep history 10 years {
    key id: string(1..20);
    plate?: string(2..9) unique;
    trade: string("taxi", "bus", "cab") default "taxi" retired "cab";
    name?: private string(1..20) label "<b>Holder";
    born?: private date;
    fee?: private decimal(2);
    mark?: decimal(3, 1.000..5.000);
    seats?: int(1..9);
    insured?: bool;
    visit?: time;
    story?: text(1..40000);
    wish?: private text(1..10000);
    desk?: string(1..20);
    check exists(name);
    create, update, erase by clerk;
}
collection stalls owned { key id: string(1..9); create by clerk; }
form "Apply" = people ask id, plate, trade, name, born, fee, mark, seats, insured, visit, story,
    wish introduction "<b>Welcome {}";
form "Stall" = stalls ask id;
labels "de" { "Apply": "Antrag", "Willkommen"; people.name: "Inhaber"; people.trade."bus": "Car"; }
)";

struct PublishedForms : testing::Test {
    PublishedForms() { set(true); }

    [[nodiscard]] client::Credential sign_in(const std::string& user) const {
        return client::sign_in(node.user(user).node, "private", &node.user(user).key);
    }
    void set(bool is_on, const char* table = "people", const char* form = "Apply",
             const char* user = "founder") const {
        sign_in(user).post(
            "/v1/published",
            Json::object(
                {{"collection", table}, {"on", is_on}, {"version", version}, {"view", form}}));
    }
    void edit(const design::Change& change) {
        node.user("founder").change_register("office", {{"people", change}});
        ++version;
    }
    [[nodiscard]] api::Response ask(const char* method, const std::string& target,
                                    const std::string& body = "") const {
        api::Request request;
        request.set_target(method, "/published/people/" + target);
        request.body = body;
        request.content_type = "application/x-www-form-urlencoded";
        return node.send(std::move(request));
    }
    [[nodiscard]] api::Response post(const std::string& body,
                                     const std::string& language = "en") const {
        return ask("POST", "Apply?lang=" + language, body);
    }
    static std::string cut(const api::Response& page, const std::string& before, char end) {
        if (!page.body.contains(before)) return {};
        const auto begin = page.body.find(before) + before.size();
        return page.body.substr(begin, page.body.find(end, begin) - begin);
    }
    static std::string take_ticket(const api::Response& page) {
        return "&form.ticket=" + cut(page, R"("form.ticket" value=")", '"');
    }
    [[nodiscard]] Json::Array list_entries() const {
        return client::list_of(sign_in("alice").post("/v1/inbox/search", Json::object()),
                               "entries");
    }

    test_node::TestNode node{{kApplicationSource, {{"alice", {"clerk", "reads_people"}}}}};
    int version = 1;
};

TEST_F(PublishedForms, put_the_answers_into_the_inbox_as_values_of_their_columns) {
    EXPECT_THAT(ask("GET", "Apply?lang=de&utm_source=x").body,
                AllOf(HasSubstr(">Antrag<"), HasSubstr("Willkommen"), HasSubstr(">Inhaber</label>"),
                      HasSubstr(R"("bus">Car<)"), HasSubstr("90 Tage"), Not(HasSubstr(">cab<")),
                      Not(HasSubstr("Desk<")), HasSubstr(R"(min="1000-01-01")")));
    const auto receipt =
        post("id=+K1+&plate=&trade=bus&name=Zoe%CC%88+%2B&born=1.2.1990&fee=12,5&mark=1,250&"
             "seats=%D9%A3&insured=false&visit=2027-03-01T09:30&story=a%0D%0Ab",
             "de");
    ASSERT_EQ(receipt.status, 200) << receipt.body;
    const auto entry = list_entries().at(0);
    EXPECT_EQ(cut(receipt, R"(id="number">)", '<'), client::text_of(entry, "number"));
    EXPECT_EQ(base::write_json(client::member_of(entry, "values")),
              R"({"born":"1990-02-01","fee":"12.50","id":"K1","insured":false,"mark":"1.250",)"
              R"("name":"Zoë +","seats":3,"story":"a\nb","trade":"bus",)"
              R"("visit":"2027-03-01T08:30:00Z"})");
}

TEST_F(PublishedForms, say_beside_a_field_what_is_wrong_and_keep_the_other_answers) {
    std::string chinese;
    for (int count = 0; count < 4'200; ++count) chinese += "字";
    const std::vector<std::tuple<std::string, std::string, std::string>> cases{
        {"name=+", "en", "Fill in"},
        {"name=%FF", "en", "cannot be stored"},
        {"name=a%00b", "de", "Zeichen"},
        {"plate=x", "en", "at least 2"},
        {"plate=0123456789", "en", "at most 9"},
        {"trade=cab", "en", "Choose"},
        {"born=2027-02-30", "de", "Datum"},
        {"born=1/2/1990", "en", "date"},
        {"born=1.2.90", "en", "date"},
        {"born=0085-04-03", "en", "before 1000"},
        {"born=3.4.0085", "de", "vor 1000"},
        {"wish=" + chinese, "en", "shorter"},
        {"fee=1.000", "en", "places is 2"},
        {"mark=1,250", "en", "thousands"},
        {"mark=1.250", "de", "Tausender"},
        {"mark=6", "de", "ist 5,000"},
        {"seats=10", "en", "maximum is 9"},
        {"visit=soon", "en", "time"}};
    for (const auto& [answer, language, words] : cases) {
        const auto page = post("id=%22><b>&insured=true&story=</textarea><b>&" + answer, language);
        EXPECT_EQ(page.status, 422);
        EXPECT_THAT(cut(page, R"(id="mistake-)" + answer.substr(0, answer.find('=')), '<'),
                    HasSubstr(words))
            << answer;
        EXPECT_THAT(page.body, AllOf(HasSubstr(R"(value="&quot;&gt;&lt;b&gt;")"),
                                     HasSubstr(R"("true" selected)"), Not(HasSubstr("<b>"))));
        EXPECT_TRUE(base::is_utf8(page.body));
    }
    for (const auto& body :
         std::vector<std::string>{"id=%", "id=1&id=2", std::string(34, '&'), std::string(257, 'x')})
        EXPECT_EQ(post(body).status, 400);
    EXPECT_EQ(post("id=K1&name=Zoe&desk=attic").status, 409);
    EXPECT_TRUE(list_entries().empty());
}

TEST_F(PublishedForms, keep_the_answers_that_the_inbox_refuses) {
    const auto body = "id=K1&name=Zoe&story=" + std::string(32'000, 'x');
    auto page = post(body + std::string(1'000, 'x'));
    EXPECT_EQ(page.status, 413);
    EXPECT_TRUE(page.body.contains(R"(value="Zoe")"));
    for (int i = 0; i < 200 && page.status != 503; ++i) page = post(body);
    EXPECT_TRUE(page.body.contains("Too many entries are waiting"));
    EXPECT_TRUE(page.body.contains(R"(value="Zoe")"));
}

TEST_F(PublishedForms, make_one_entry_of_a_reload_and_never_say_that_a_value_is_taken) {
    node.user("alice").submit(
        R"([{"action":"create_people","record":{"id":"K1","plate":"AB","name":"Zoe"}}])");
    const std::string answers = "id=K1&plate=AB&name=Zoe";
    const auto body = answers + take_ticket(ask("GET", "Apply"));
    auto receipt = post(body);
    EXPECT_EQ(post(body).body, receipt.body);
    EXPECT_EQ(post(answers + take_ticket(ask("GET", "Apply"))).status, 200);
    EXPECT_EQ(list_entries().size(), 2);
    auto other = post("id=K2&plate=CD&name=Tom");
    for (auto* page : {&receipt, &other}) {
        const auto number = cut(*page, R"(id="number">)", '<');
        page->body.erase(page->body.find(number), number.size());
    }
    for (const auto& [taken, free] : {std::pair{"K1", "K2"}, {"AB", "CD"}, {"Zoe", "Tom"}}) {
        const auto answer = base::quote_json(free);
        other.body.replace(other.body.find(answer), answer.size(), base::quote_json(taken));
    }
    EXPECT_EQ(receipt.body, other.body);
}

TEST_F(PublishedForms, look_absent_while_off_and_keep_what_was_typed_for_an_earlier_version) {
    const auto body = "id=K1&name=Zoe" + take_ticket(ask("GET", "Apply"));
    edit(design::RenameColumn{"name", "Called"});
    for (const char* method : {"GET", "POST"}) {
        const auto off = ask(method, "Apply", body);
        const auto absent = ask(method, "None", body);
        EXPECT_EQ(off.status, 404);
        EXPECT_EQ(std::tie(off.body, off.headers), std::tie(absent.body, absent.headers));
    }
    EXPECT_THAT(post(body).body, HasSubstr(">Zoe<"));
    EXPECT_EQ(post(body + "&town=").body, post(body).body);
    set(true);
    const auto page = post(body);
    EXPECT_EQ(page.status, 409);
    EXPECT_THAT(cut(page, R"(name="called")", '>'), HasSubstr("Zoe"));
    EXPECT_EQ(post("id=K1&called=Zoe" + take_ticket(page)).status, 200);
    set(false);
    EXPECT_EQ(post("id=K1&called=Zoe").status, 404);
    EXPECT_EQ(list_entries().size(), 1);
}

TEST_F(PublishedForms, need_a_manager_and_somebody_who_could_accept_an_entry) {
    const auto listed = node.user("founder").node.get("/v1/published");
    EXPECT_TRUE(client::list_of(listed, "views").empty());
    EXPECT_EQ(client::list_of(listed, "forms").size(), 2);
    EXPECT_THROW(set(true, "people", "Apply", "alice"), client::RefusedError);
    EXPECT_THROW((void)node.user("alice").node.get("/v1/published/people/Apply"),
                 client::RefusedError);
    EXPECT_THAT([&] { set(true, "stalls", "Stall"); },
                ThrowsMessage<client::RefusedError>(HasSubstr("nobody could see")));
    edit(design::CloseTable{});
    EXPECT_THAT([&] { set(true); }, ThrowsMessage<client::RefusedError>(HasSubstr("retired")));
}

TEST_F(PublishedForms, give_no_receipt_on_a_node_that_may_not_read_the_answers) {
    const auto& admin = node.user("founder");
    admin.submit(R"([{"action":"set_roles","give":[],"take":["reads_people"],"wallet":")" +
                 admin.wallet() + R"("}])");
    EXPECT_EQ(ask("GET", "Apply").status, 503);
    EXPECT_EQ(post("id=K1&name=Zoe").status, 503);
    EXPECT_THAT([&] { set(true); },
                ThrowsMessage<client::RefusedError>(HasSubstr("the role reads_people")));
}

}  // namespace

}  // namespace published
