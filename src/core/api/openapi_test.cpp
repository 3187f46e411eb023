// SPDX-License-Identifier: Apache-2.0
// tests/foreign/openapi_valid.py checks the document itself, and the functional tests compare the
// answers of nodes with it.
#include "api/openapi.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <set>
#include <string>

#include "api/built_in_files.hpp"
#include "api/error_pages.hpp"
#include "api/openapi/portable_schemas.hpp"
#include "api/problems.hpp"

namespace api {

using testing::HasSubstr;

TEST(OpenApi, has_an_entry_for_each_endpoint_and_no_others) {
    auto entries = *base::parse_json(built_in_files().at("operations.json"));
    for (const auto& endpoint : endpoints()) {
        const auto name = std::string{endpoint.method} + ' ' + std::string{endpoint.path};
        const auto* entry = entries.find(name);
        ASSERT_NE(entry, nullptr) << "Add " << name << " to src/core/api/openapi/operations.json.";
        EXPECT_TRUE(base::has_members(
            *entry, {"id"}, {"also", "body", "others", "parameters", "response", "status", "type"}))
            << name;
        EXPECT_EQ(entry->find("body") != nullptr, !endpoint.body_type.empty()) << name;
        entries.erase(name);
    }
    EXPECT_EQ(base::write_json(entries), "{}") << "These entries have no endpoint.";
}

namespace {

/// Visits the objects of an OpenAPI document that a generator of clients reads.
void visit_generated_parts(const base::Json& part,
                           const std::function<void(const base::Json&)>& visit) {
    if (const auto* items = part.array())
        for (const auto& item : *items) visit_generated_parts(item, visit);
    if (part.members() == nullptr) return;
    visit(part);
    for (const auto& [name, member] : *part.members())
        if (name != "then") visit_generated_parts(member, visit);
}

}  // namespace

TEST(OpenApi, has_only_schemas_that_generators_understand) {
    visit_generated_parts(*base::parse_json(openapi_text()), [](const base::Json& part) {
        EXPECT_FALSE(part.find("oneOf") || (part.find("anyOf") && !part.find("properties")))
            << base::write_json(part);
        if (const auto* type = part.find("type"); type && *type == base::Json{"integer"}) {
            EXPECT_THAT(base::write_json(part), HasSubstr(R"("format":"int64")"));
        }
        const auto* values = part.find("enum");
        if (!values || !values->array() || part.find("x-enumNames")) return;
        for (const auto& value : *values->array())
            EXPECT_THAT(base::write_json(value), testing::ContainsRegex("[A-Za-z0-9]"))
                << "Name the values in x-enumNames.";
    });
}

TEST(OpenApi, gives_each_operation_one_tag) {
    const auto document = *base::parse_json(openapi_text());
    for (const auto& [path, methods] : *document.find("paths")->members())
        for (const auto& [method, operation] : *methods.members())
            EXPECT_EQ(operation.find("tags")->array()->size(), 1U)
                << "Add " << path << " to src/core/api/openapi/tags.json.";
}

TEST(OpenApi, marks_bodies_that_a_client_must_not_quote) {
    visit_generated_parts(*base::parse_json(openapi_text()), [](const base::Json& part) {
        const auto* body = part.find("requestBody");
        if (!body) return;
        for (const auto& [type, content] : *body->find("content")->members())
            EXPECT_EQ(base::write_json(content).contains(R"("format":"binary")"),
                      type != "application/json")
                << type;
    });
}

TEST(OpenApi, keeps_the_alternatives_for_validators) {
    const auto given = *base::parse_json(R"({"components": {"schemas": {
        "Cells": {"items": {"$ref": "#/components/schemas/Cell"}},
        "Cell": {"type": ["string", "boolean"]},
        "Left": {"properties": {"a": {"type": "string"}, "b": {"type": "string"}}},
        "Both": {"oneOf": [{"$ref": "#/Left"}, {"properties": {"b": {"type": "boolean"}}}]}}}})");
    const auto expected = *base::parse_json(R"({"components": {"schemas": {
        "Cells": {"items": {"if": {}, "then": {"$ref": "#/components/schemas/Cell"}}},
        "Cell": {"if": {}, "then": {"type": ["string", "boolean"]}},
        "Left": {"properties": {"a": {"type": "string"}, "b": {"type": "string"}}},
        "Both": {"anyOf": [{"$ref": "#/Left"}, {"properties": {"b": {"type": "boolean"}}}],
                 "type": "object", "properties": {"a": {"type": "string"}, "b": {}},
                 "additionalProperties": false}}}})");
    EXPECT_EQ(base::write_json(make_schemas_portable(given)), base::write_json(expected));
}

TEST(ErrorPages, explain_each_code_and_no_others) {
    std::set<std::string_view> codes;
    for (const auto& type : list_problem_types()) {
        EXPECT_TRUE(codes.insert(type.code).second) << "Two errors have the code " << type.code;
        ASSERT_TRUE(error_pages().contains(type.code))
            << "Add " << type.code << " to docs/ERRORS.md.";
        const std::string page{error_pages().at(type.code)};
        EXPECT_THAT(page, HasSubstr("Status " + std::to_string(type.status)));
        EXPECT_THAT(page, HasSubstr("\nWhat to do: "));
    }
    for (const auto& [code, page] : error_pages()) EXPECT_TRUE(codes.contains(code)) << code;
    for (const auto& rule : base::all_rules())
        EXPECT_THAT(std::string{error_pages().at(rule.name)},
                    HasSubstr("rule " + std::string{rule.number} + ". " + std::string{rule.text}))
            << "Run scripts/reference_pages.py.";
}

TEST(Problems, have_a_code_and_refer_to_its_page) {
    EXPECT_EQ(problem(404, "Not Found", "\xFF").body,
              R"({"code":"not_found","detail":"?","status":404,"title":"Not Found",)"
              R"("type":"/v1/errors/not_found"})"
              "\n");
    EXPECT_THAT(problem(kNotFinal, "").body, HasSubstr(R"("code":"not_final")"));
    EXPECT_THAT(problem(410, "Gone").body, HasSubstr(R"("code":"bad_request")"));
}

}  // namespace api
