// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/request.hpp"
#include "base/json.hpp"
#include "test_node/service_account.hpp"
#include "test_node/test_node.hpp"

namespace plain_api {
namespace {

using base::Json;

constexpr const char* kPeople = "/v1/tables/people";
constexpr const char* kFirst = "/v1/tables/people/P1";
constexpr const char* kPerson =
    R"({"id":"P1","section":"rowing","name":"Zoë 1.5","fee":4.5,"town":"Kiel","email":null})";

constexpr const char* kShopSource = R"(contract shop version 1;

collection orders keep history {
    key no: number "A-{000}";
    code?: string(1..10) unique;
    count: int default 1;
    twice = count * 2;
    price: private decimal(2);
    size?: { width: int; height?: int };
    address?: private { town: string(1..20); street?: string(1..20) };
    tags?: private [string(1..10)](0..4);
    derived total = count * price;
    create, update, erase by clerk;
    delete by clerk with reason;
    sign checked "Checked" by clerk;
}

collection seats {
    key hall: string(1..10);
    key place: int;
    guest?: string(1..10);
    create, update, delete by clerk;
}
)";

struct Answer {
    api::Response response;
    Json json = base::parse_json(response.body).value_or(Json{});

    /// Returns a member as JSON, and a text without its quotes.
    std::string operator[](std::string_view name) const {
        const Json* value = json.find(name);
        if (value == nullptr) return "absent";
        return value->string() != nullptr ? *value->string() : base::write_json(*value);
    }

    [[nodiscard]] std::string header(std::string_view wanted) const {
        for (const auto& [name, value] : response.headers)
            if (name == wanted) return value;
        return {};
    }
};

struct Headers {
    std::string if_match = {};
    std::string idempotency_key = {};
    std::string content_type = "application/json";
};

class Office {
  public:
    explicit Office(const std::string& source = test_node::kUsualSource,
                    const std::string& reads = "reads_people")
        : node{{.source = source,
                .users = {{"alice", {"cashier", "clerk", "officer", reads}}},
                .organisations = {{"club", {"founder", "alice"}}}}},
          key{add_account("Shop", {"clerk", "officer", reads})} {}

    [[nodiscard]] std::string add_account(const std::string& name,
                                          const std::vector<std::string>& roles) const {
        return test_node::add_service_account(node.user("founder"), name, roles).key;
    }

    Answer expect(int status, const char* method, const std::string& target,
                  const std::string& body = {}, const Headers& headers = {}) const {
        api::Request request{"", "", "", body, "", "127.0.0.1"};
        request.set_target(method, target);
        request.authorization = "Bearer " + key;
        request.content_type = headers.content_type;
        request.if_match = headers.if_match;
        request.idempotency_key = headers.idempotency_key;
        Answer answer{node.send(std::move(request))};
        EXPECT_EQ(answer.response.status, status) << target << body << answer.response.body;
        return answer;
    }

    test_node::TestNode node;
    std::string key;
};

TEST(PlainApi, changes_only_what_a_request_names) {
    const Office office;
    const auto made = office.expect(201, "POST", kPeople, kPerson);
    EXPECT_EQ(made["name"], "Zoë 1.5");
    EXPECT_EQ(made["fee"], "4.50");
    EXPECT_EQ(made["email"], "null");
    EXPECT_EQ(made.header("Location"), "people/P1");
    EXPECT_EQ(office.expect(200, "GET", kFirst).json, made.json);

    auto stored = office.expect(200, "GET", "/v1/state/people/P1").json;
    office.expect(200, "PATCH", kFirst, made.response.body, {made.header("ETag")});
    stored.set("revision", 2);
    EXPECT_EQ(office.expect(200, "GET", "/v1/state/people/P1").json, stored);

    office.expect(412, "PATCH", kFirst, made.response.body);
    office.expect(412, "PATCH", kFirst, "{}", {made.header("ETag")});
    office.expect(412, "DELETE", kFirst, "", {made.header("ETag")});
    auto wanted = made.json;
    wanted.set("town", {});
    wanted.set("locker", 7);
    wanted.set("revision", 3);
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"town":null,"locker":"7"})").json, wanted);
    office.expect(204, "DELETE", kFirst, "", {R"("1", W/"3")"});
    for (const char* method : {"GET", "PATCH", "DELETE"}) office.expect(404, method, kFirst);
}

TEST(PlainApi, names_the_field_of_a_wrong_value) {
    const Office office;
    office.expect(201, "POST", kPeople, kPerson);
    for (const char* body :
         {R"({"fee":4.567})", R"({"fee":"1e2"})", R"({"born":"2025-02-30"})", R"({"locker":0})",
          R"({"section":"secret"})", R"({"name":null})", R"({"section":null})", R"({"name":[]})",
          R"({"name":true})", R"({"nmae":"secret"})", R"({"id":"P2"})", R"({"revision":"secret"})",
          R"({"name":[{"...":"secret"}]})", R"({"_reason":{}})"}) {
        const auto answer = office.expect(422, "PATCH", kFirst, body);
        EXPECT_TRUE(std::string{body}.starts_with("{\"" + answer["field"] + '"')) << body;
        EXPECT_FALSE(answer.response.body.contains("secret"));
    }
    EXPECT_EQ(office.expect(422, "POST", kPeople, R"({"id":"P2","name":"A"})")["field"], "section");
    EXPECT_EQ(office.expect(422, "POST", kPeople, kPerson)["code"], "transaction_fails");
    for (const char* body : {"[]", "{", "name=A", R"({"name":"\)", "{\"name\":\"\xff\"}"})
        office.expect(400, "POST", kPeople, body);
    office.expect(400, "PATCH", kFirst, "{}", {.idempotency_key = std::string(256, 'k')});
    for (const char* query : {"?format=xml", "?where.nmae=A", "?page=2", "?format=csv&limit=1"})
        office.expect(400, "GET", kPeople + std::string{query});
    for (const char* query : {"?compact=true&emptied=true", "?following=true&format=csv"})
        office.expect(200, "GET", kPeople + std::string{query});
    for (const char* path : {"wallets", "club_index", "%ff", "people/%ff"})
        office.expect(404, "GET", "/v1/tables/" + std::string{path});
    office.expect(404, "POST", "/v1/actions/set_roles", "{}");
    EXPECT_EQ(office.node.user("alice").node.send("DELETE", kFirst).status, 403);
    EXPECT_EQ(office.expect(200, "GET", kFirst)["revision"], "1");
}

void add_person_and_convert(const Office& office, const std::string& column) {
    office.expect(201, "POST", kPeople, kPerson);
    office.node.user("founder").change_register(
        "club",
        {{"people", design::ConvertColumn{column,
                                          "Old",
                                          {.kind = design::Kind::integer, .is_private = true},
                                          "It is missing"}}});
}

TEST(PlainApi, empties_a_column_that_waits_for_its_conversion) {
    const Office office;
    add_person_and_convert(office, "town");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"town":"Kiel","town_2":null})")["town"],
              "Kiel");
    const auto answer = office.expect(200, "PATCH", kFirst, R"({"town_2":null})");
    EXPECT_EQ(answer["town"], "null");
    EXPECT_EQ(answer["_missing"], "absent");
}

TEST(PlainApi, keeps_a_column_required_while_its_type_changes) {
    const Office office;
    add_person_and_convert(office, "name");
    office.expect(422, "PATCH", kFirst, R"({"name_2":null})");
    EXPECT_EQ(office.expect(422, "PATCH", kFirst, R"({"name":null})")["field"], "name");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"name":null,"name_2":7})")["name_2"], "7");
}

TEST(PlainApi, takes_every_date_that_the_ledger_takes) {
    const Office office;
    office.expect(201, "POST", kPeople, kPerson);
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"born":"0001-01-01"})")["born"],
              "0001-01-01");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"town":"Ulm"})")["born"], "0001-01-01");
}

TEST(PlainApi, reads_numbers_as_programs_write_their_floats) {
    const Office office;
    office.expect(201, "POST", kPeople, kPerson);
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"fee":1.23456785E7})")["fee"], "12345678.50");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"fee":5e-02})")["fee"], "0.05");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"locker":7.0})")["locker"], "7");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"locker":1.2e+1})")["locker"], "12");
    EXPECT_EQ(office.expect(200, "PATCH", kFirst, R"({"town":7.0})")["town"], "7.0");
    for (const char* body :
         {R"({"fee":5e-3})", R"({"fee":1.0000000000000001e2})", R"({"fee":1e-999})",
          R"({"fee":1e300})", R"({"locker":7.5})", R"({"locker":"1.000"})"})
        office.expect(422, "PATCH", kFirst, body);
}

TEST(PlainApi, tells_missing_values_from_empty_ones_and_keeps_them) {
    Office office;
    office.expect(201, "POST", kPeople, kPerson);
    office.expect(200, "POST", "/v1/actions/erase_people", R"({"id":"P1","erased":["name"]})");
    const auto reader = std::exchange(office.key, office.add_account("Form", {"clerk"}));
    const auto seen = office.expect(200, "GET", kFirst);
    EXPECT_EQ(seen["_missing"], R"({"fee":"withheld","name":"erased","town":"withheld"})");
    EXPECT_TRUE(office.expect(200, "GET", "/v1/tables/people?format=csv")
                    .response.body.contains("P1,rowing,#erased,,#withheld,"));
    office.expect(200, "PATCH", kFirst, seen.response.body);
    office.expect(422, "PATCH", kFirst, R"({"fee":null})");
    office.expect(200, "PATCH", kFirst, R"({"town":"Turku"})");
    office.key = reader;
    const auto kept = office.expect(200, "GET", kFirst);
    EXPECT_EQ(kept["fee"] + kept["town"] + kept["_missing"], R"(4.50Turku{"name":"erased"})");
}

TEST(PlainApi, names_the_field_of_a_blank_text) {
    const Office office;
    office.expect(201, "POST", kPeople, kPerson);
    const std::string blank = R"({"id":"P2","section":"rowing","name":" "})";
    EXPECT_EQ(office.expect(422, "POST", kPeople, blank)["field"], "name");
    EXPECT_EQ(office.expect(422, "PATCH", kFirst, R"({"name":" "})")["field"], "name");
    const auto arguments = R"({"record":)" + blank + '}';
    EXPECT_EQ(office.expect(422, "POST", "/v1/actions/create_people", arguments)["field"],
              "record");
}

TEST(PlainApi, writes_a_column_by_its_former_name) {
    const Office office;
    office.node.user("founder").change_register("club",
                                                {{"people", design::RenameColumn{"town", "City"}}});
    const auto made = office.expect(201, "POST", kPeople, kPerson);
    EXPECT_EQ(made["city"], "Kiel");
    EXPECT_EQ(made["town"], "absent");
    for (const char* body :
         {R"({"town":"Turku"})", R"({"town":null,"_missing":{"town":"withheld"}})"})
        EXPECT_EQ(office.expect(200, "PATCH", kFirst, body)["city"], "Turku");
    EXPECT_EQ(office.expect(422, "PATCH", kFirst, R"({"city":"A","town":"B"})")["field"], "city");
}

TEST(PlainApi, names_the_role_that_a_search_or_a_filter_needs) {
    Office office;
    office.expect(201, "POST", kPeople, kPerson);
    const auto list = [&](int status, const std::string& query) {
        return office.expect(status, "GET", kPeople + query);
    };
    EXPECT_EQ(list(200, "?q=kiel")["warning"], "absent");
    office.key = office.add_account("Form", {"clerk"});
    EXPECT_TRUE(list(200, "?q=kiel")["warning"].contains("reads_people"));
    EXPECT_EQ(list(200, "?q=kiel").json, list(200, "?q=oslo").json);
    for (const char* query : {"?where.town=Kiel", "?where.town=Oslo", "?sort=-fee&format=csv"})
        EXPECT_TRUE(list(403, query)["detail"].contains("reads_people")) << query;
    EXPECT_EQ(list(200, "?where.section=rowing")["warning"], "absent");
    list(400, "?where.nmae=A");
}

TEST(PlainApi, obeys_the_rights_for_columns_and_rows) {
    std::string source = test_node::kUsualSource;
    source.insert(source.rfind('}'), R"(update fee by cashier;
                                        read fee by cashier if section == "rowing";)");
    Office office{source};
    office.expect(201, "POST", kPeople, kPerson);
    office.expect(201, "POST", kPeople, R"({"id":"P2","section":"sailing","name":"A","fee":1})");
    office.key = office.add_account("Till", {"cashier"});
    EXPECT_EQ(office.expect(200, "GET", kPeople)["total"], "1");
    EXPECT_EQ(office.expect(200, "GET", "/v1/tables/people/P2")["fee"], "null");
    auto record = office.expect(200, "GET", kFirst).json;
    record.set("fee", 6);
    const auto paid = office.expect(200, "PATCH", kFirst, base::write_json(record));
    EXPECT_EQ(paid["fee"] + paid["_missing"], R"(6.00{"name":"withheld","town":"withheld"})");
    EXPECT_EQ(office.expect(422, "PATCH", kFirst, R"({"town":"Turku"})")["field"], "town");
    EXPECT_EQ(office.expect(422, "DELETE", kFirst)["code"], "missing_role");
}

// Threat: repeated-plain-write
TEST(PlainApi, applies_a_request_with_a_key_once) {
    Office office;
    const Headers first{.idempotency_key = "first"};
    const auto made = office.expect(201, "POST", kPeople, kPerson, first);
    EXPECT_EQ(office.expect(422, "POST", kPeople, "{}", first)["code"], "idempotency_key_reused");
    office.expect(200, "POST", "/v1/actions/erase_people", R"({"id":"P1","erased":["name"]})");
    office.node.clock().sleep_for(std::chrono::hours{47});
    const auto again = office.expect(201, "POST", kPeople, kPerson, first);
    EXPECT_EQ(again.header("Jotchain-Transaction"), made.header("Jotchain-Transaction"));
    EXPECT_EQ(made.header("Idempotent-Replayed"), "");
    EXPECT_EQ(again.header("Idempotent-Replayed"), "true");
    EXPECT_EQ(again["name"], "null");

    office.expect(422, "POST", kPeople, kPerson, {"", "refused before"});
    for (int i = 0; i < 2; ++i) office.expect(200, "PATCH", kFirst, "{}", {"2", "refused before"});
    for (int i = 0; i < 2; ++i) office.expect(204, "DELETE", kFirst, "", {"3", "last"});
    EXPECT_EQ(office.expect(201, "POST", kPeople, kPerson, first)["id"], "absent");
    office.node.clock().sleep_for(std::chrono::hours{25});
    EXPECT_EQ(office.expect(201, "POST", kPeople, kPerson, first)["id"], "P1");
    office.key = office.add_account("Form", {"clerk"});
    office.expect(204, "DELETE", kFirst, "", first);
}

TEST(PlainApi, writes_numbered_and_nested_records) {
    const Office office{kShopSource, "reads_orders"};
    const std::string orders = "/v1/tables/orders";
    const auto order = orders + "/A-001";
    const std::string body = R"({"code":"x","count":3,"price":2,"size":{"width":1,"height":2},
                                 "address":{"town":"Kiel","street":"Quay"},"tags":["a"]})";
    const auto made = office.expect(201, "POST", orders, body);
    EXPECT_EQ(made["no"] + ' ' + made["twice"] + ' ' + made["total"], "A-001 6 6.00");
    EXPECT_EQ(office.expect(422, "POST", orders, body)["field"], "code");
    office.expect(200, "PATCH", order, made.response.body);
    EXPECT_EQ(office.expect(422, "PATCH", order, R"({"total":1})")["field"], "total");
    auto now = office.expect(200, "PATCH", order,
                             R"({"size":{"width":5},"address":{"town":"Turku"},"tags":[]})");
    EXPECT_EQ(now["size"] + now["address"] + now["tags"], R"({"width":5}{"town":"Turku"}null)");
    now = office.expect(200, "PATCH", order, R"({"size":null,"address":null,"code":null})");
    EXPECT_EQ(now["size"] + now["address"] + now["code"] + now["_missing"], "nullnullnullabsent");
    office.expect(403, "POST", "/v1/actions/sign_order_checked", R"({"no":"A-001","revision":4})");
    EXPECT_EQ(office.expect(422, "DELETE", order)["field"], "_reason");
    office.expect(204, "DELETE", order, R"({"_reason":"Cancelled"})");

    const auto seat = office.expect(201, "POST", "/v1/tables/seats", R"({"hall":"A/1","place":2})");
    const auto place = "/v1/tables/" + seat.header("Location");
    EXPECT_EQ(office.expect(200, "PATCH", place, R"({"guest":" Zoë "})")["guest"], "Zoë");
    office.expect(204, "DELETE", place);
    const auto paths = office.expect(200, "GET", "/v1/tables/openapi.json")["paths"];
    EXPECT_TRUE(paths.contains("/v1/actions/erase_order") && !paths.contains("/sign_order"));
}

TEST(PlainApi, merges_the_objects_of_a_merge_patch) {
    Office office{kShopSource, "reads_orders"};
    const Headers merge{.content_type = "application/merge-patch+json; charset=utf-8"};
    const std::string order = "/v1/tables/orders/A-001";
    const std::string body = R"({"price":2,"size":{"width":1,"height":2},"tags":["a"],
                                 "address":{"town":"Kiel","street":"Quay"}})";
    office.expect(415, "POST", "/v1/tables/orders", body, merge);
    office.expect(201, "POST", "/v1/tables/orders", body);
    office.expect(415, "PATCH", order, "[]", {.content_type = "application/json-patch+json"});
    const std::string patch = R"({"size":{"height":null},"address":{"town":"Oulu"},"tags":["b"]})";
    const auto now = office.expect(200, "PATCH", order, patch, merge);
    EXPECT_EQ(now["size"] + now["address"] + now["tags"],
              R"({"width":1}{"street":"Quay","town":"Oulu"}["b"])");
    office.key = office.add_account("Form", {"clerk"});
    EXPECT_EQ(office.expect(422, "PATCH", order, patch, merge)["field"], "address");
}

TEST(PlainApi, takes_the_tag_that_a_compressing_proxy_has_changed) {
    const Office office;
    office.expect(201, "POST", kPeople, kPerson);
    for (const char* tag : {R"("11-gzip")", R"("1-1")", R"("-gzip")"})
        office.expect(412, "PATCH", kFirst, "{}", {tag});
    for (const char* tag : {R"("1-gzip")", R"(W/"2-br")", R"("1-zstd", "3-zstd")"}) {
        office.expect(200, "PATCH", kFirst, "{}", {tag});
        office.expect(412, "DELETE", kFirst, "", {tag});
    }
}

constexpr const char* kVisits = "/v1/tables/visits";
constexpr const char* kVisitSource = R"(contract clinic version 1;
collection visits keep history {
    key id: string(1..9);
    came?: time;
    left?: private time;
    calls?: [time](0..2);
    derived due = came + 1 days;
    notes?: private string(1..8000);
    letter?: private { body: string(1..8000) };
    create, update, erase by clerk;
}
)";

TEST(PlainApi, takes_times_as_in_rfc_3339_in_writes_and_filters) {
    const Office office{kVisitSource, "reads_visits"};
    const auto made = office.expect(201, "POST", kVisits, R"({"id":"V1",
        "came":"2027-03-01T09:30:00.000Z", "left":"2027-03-01T10:30:00.999999+01:00",
        "calls":["2027-03-01T04:30:00-05:00"]})");
    EXPECT_EQ(made["came"], "2027-03-01T09:30:00Z");
    EXPECT_EQ(made["left"], made["came"]);
    EXPECT_EQ(made["calls"], R"(["2027-03-01T09:30:00Z"])");
    const auto list = [&](int status, const std::string& query) {
        return office.expect(status, "GET", kVisits + ('?' + query));
    };
    for (const char* query :
         {"where.came=2027-03-01T09:30:00.000Z", "where.left=2027-03-01T10:30:00.999999%2B01:00",
          "ge.came=2027-03-01T10:30:00+01:00", "lt.left=2027-03-01T04:30:01-05:00",
          "where.due=2027-03-02T10:30:00%2B01:00", R"(in.left=["2027-03-01T09:30:00.000Z"])"})
        EXPECT_EQ(list(200, query)["total"], "1") << query;
    for (const char* query :
         {"gt.came=2027-03-01T04:30:00-05:00", "ne.left=2027-03-01T09:30:00.5Z"})
        EXPECT_EQ(list(200, query)["total"], "0") << query;
    list(400, "ge.came=2027-03-01T09");
    const std::string local = R"({"id":"V2","came":"2027-03-01T09:30:00"})";
    EXPECT_EQ(office.expect(422, "POST", kVisits, local)["field"], "came");
}

TEST(PlainApi, names_the_field_of_a_private_value_with_too_many_bytes) {
    const Office office{kVisitSource, "reads_visits"};
    const auto write_letters = [](int count) {
        std::string text;
        for (int i = 0; i < count; ++i) text += "ж";
        return text;
    };
    const auto refuse = [&](const char* method, const std::string& path, const Json& body) {
        const auto answer = office.expect(422, method, path, base::write_json(body));
        EXPECT_TRUE(answer["detail"].contains("12,000 bytes")) << answer["detail"];
        return answer["field"];
    };
    const auto record = Json::object({{"id", "V1"}, {"notes", write_letters(7'000)}});
    EXPECT_EQ(refuse("POST", kVisits, record), "notes");
    EXPECT_EQ(refuse("POST", "/v1/actions/create_visit", Json::object({{"record", record}})),
              "record");
    office.expect(201, "POST", kVisits, R"({"id":"V1","notes":")" + write_letters(5'999) + "\"}");
    EXPECT_EQ(refuse("PATCH", "/v1/tables/visits/V1", record), "notes");
    const auto letter = Json::object({{"body", write_letters(7'000)}});
    EXPECT_EQ(refuse("PATCH", "/v1/tables/visits/V1", Json::object({{"letter", letter}})),
              "letter");
}

TEST(PlainApi, writes_to_new_readers_only_if_the_caller_agrees) {
    const auto write_source = [](const std::string& version, const std::string& column) {
        return "contract diary version " + version + "; collection notes owned { key no: number; " +
               column + " create, update by clerk; }";
    };
    const Office office{write_source("1", "body?: private(owner) string(1..9);"), "reads_notes"};
    office.expect(201, "POST", "/v1/tables/notes", R"({"body":"a"})");
    EXPECT_EQ(office.expect(200, "PATCH", "/v1/tables/notes/club-1", R"({"body":"b"})")["body"],
              "b");
    office.node.user("founder").register_source(
        write_source("2", "memo?: private(owner) string(1..9) was body; pages?: int;"));
    office.expect(201, "POST", "/v1/tables/notes", R"({"memo":"a"})");
    office.node.user("founder").register_source(
        write_source("3", "words?: string(1..9); pages?: int; removed body; removed memo;"));
    EXPECT_TRUE(office.expect(200, "GET", "/v1/tables/openapi.json")["paths"].contains(
        "accept_new_readers"));
    office.expect(409, "POST", "/v1/tables/notes", R"({"words":"a"})");
    office.expect(201, "POST", "/v1/tables/notes?accept_new_readers=true", R"({"words":"a"})");
}

TEST(PlainApi, lists_in_pages_and_gives_all_rows_as_csv) {
    const Office office;
    std::string file = "id,section,name\n";
    for (int row = 1; row <= 1'001; ++row)
        file += 'P' + std::to_string(row) + ",rowing,Person " + std::to_string(row) + '\n';
    office.node.user("alice").import_table("people", file);
    office.expect(200, "PATCH", kFirst, R"({"name":"=1+1","fee":-4.5})");
    const std::string list = "/v1/tables/people?q=person&sort=-name&limit=1";
    const auto page = office.expect(200, "GET", list);
    EXPECT_EQ(page["total"], "1000");
    EXPECT_TRUE(page["records"].contains("Person 1001"));
    EXPECT_TRUE(office.expect(200, "GET", list + "&after=" + page["next"])["records"].contains(
        "Person 1000"));
    const auto text = office.expect(200, "GET", "/v1/tables/people?format=csv").response.body;
    EXPECT_EQ(std::ranges::count(text, '\n'), 1'002);
    EXPECT_TRUE(text.contains("P1,rowing,'=1+1,,-4.50,")) << text.substr(0, 300);
}

}  // namespace
}  // namespace plain_api
