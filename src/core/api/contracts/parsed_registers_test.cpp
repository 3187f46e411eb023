// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/parsed_registers.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <variant>

#include "api/node_fixture.hpp"
#include "lang/compiler.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/parser/parser.hpp"
#include "registers/register_json.hpp"

namespace api {

namespace {

using base::Json;

constexpr const char* kShelfSource = R"(contract shelf version 1;
    collection books { key id: string(1..9); note?: private string; create, update; })";

/// The state of its node has the contract `shelf`, with a German label.
struct ParsedRegisters : testing::Test {
    ParsedRegisters() {
        record.find_mutable("description")
            ->set("labels", base::parse_json(R"({"de":{"books":"Bestand"}})").value());
        ledger::Overlay records{&node.view->tip->state};
        records.put(ledger::contract_key("shelf"), record);
        auto view = *node.view;
        view.tip = std::make_shared<const chain::ValidBlock>(*view.tip, view.tip->parent,
                                                             view.tip->state.with(records.diff()));
        node.view = std::make_shared<const engine::View>(std::move(view));
    }

    static Response post(const std::string& body) {
        return answer_posted_contract({"POST", "/v1/registers", "", body, "127.0.0.1", "h"},
                                      ledger::State{});
    }

    TestNode node;
    Json record = lang::contract_payload(lang::compile(kShelfSource).value(), kShelfSource, {});
};

TEST_F(ParsedRegisters, are_the_same_in_the_list_alone_and_as_a_draft) {
    const auto expected = registers::write_register(*registers::parse_register(record), "de");
    const auto alone = node.get("/v1/registers/shelf", "language=de").body;
    EXPECT_EQ(base::parse_json(alone).value(), expected);
    EXPECT_EQ(base::parse_json(node.get("/v1/registers", "language=de").body).value(),
              Json::object({{"registers", Json::Array(1, expected)}}));
    EXPECT_EQ(post(base::write_json(Json::object({{"contract", record}, {"language", "de"}}))).body,
              alone);
    EXPECT_THAT(alone, testing::HasSubstr("Bestand"));
    EXPECT_THAT(node.get("/v1/registers/shelf").body, testing::Not(testing::HasSubstr("Bestand")));
}

TEST_F(ParsedRegisters, have_empty_schemas_of_tables_on_request) {
    const auto find_first_table = [&](const char* query) {
        const auto list = base::parse_json(node.get("/v1/registers", query).body).value();
        return list.find("registers")->array()->at(0).find("tables")->array()->at(0);
    };
    auto expected = find_first_table("");
    EXPECT_NE(*expected.find("schema"), Json::object());
    expected.set("schema", Json::object());
    EXPECT_EQ(find_first_table("table_schemas=false"), expected);
}

TEST_F(ParsedRegisters, refuse_an_unknown_contract_and_a_long_language) {
    for (const char* path : {"/v1/registers/other", "/v1/registers/No%20name"})
        EXPECT_EQ(node.get(path).status, 404) << path;
    for (const auto& [length, status] : {std::pair{35U, 200}, std::pair{36U, 400}}) {
        const std::string language(length, 'x');
        for (const char* path : {"/v1/registers", "/v1/registers/shelf"})
            EXPECT_EQ(node.get(path, "language=" + language).status, status) << path;
        EXPECT_EQ(post(R"({"contract":{},"language":")" + language + "\"}").status, status);
    }
}

TEST_F(ParsedRegisters, come_from_any_posted_object_but_from_no_other_body) {
    EXPECT_EQ(post(R"({"contract":{"collections":{"a":7},"description":[]}})").status, 200);
    for (const char* body : {"", "[]", "{}", R"({"contract":"shelf"})",
                             R"({"contract":{},"language":7})", R"({"contract":{},"more":1})"}) {
        EXPECT_EQ(post(body).status, 400) << body;
        EXPECT_THAT(post(body).body, testing::HasSubstr("The body must be")) << body;
    }
    const auto outcome = node.send(
        {"POST", "/v1/registers", "", "{}", "127.0.0.1", "h", true, "", "application/json"});
    EXPECT_EQ(std::get<WorkerRequest>(outcome), WorkerRequest::parse_register);
}

}  // namespace

}  // namespace api
