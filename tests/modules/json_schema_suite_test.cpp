// SPDX-License-Identifier: Apache-2.0
// Runs the public JSON-Schema-Test-Suite (draft 7) against contract::Schema.  The keywords of our
// subset have the same meaning in draft 7 and in 2020-12.
//
// Our subset requires some keywords that the schemas of the suite leave out: `type`, closed objects
// and one schema for all items.  The test therefore completes each schema from the value of the
// test case: it adds the type of the value, its other members as properties and the type of its
// items. This does not change whether the value matches.  Cases that still do not fit the subset
// are left out, for example those with null, or with items of several types.  The test checks at
// the end how many cases of each keyword remained.
#include <gtest/gtest.h>

#include <cmath>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>

#include "contract/schema.hpp"

namespace {

using nlohmann::json;

const std::filesystem::path kSuite{"/usr/share/json-schema-test-suite/tests/draft7"};

/// The supported keywords, each with the only type that can have it, or "" for all types.
const std::map<std::string, std::string> kKeywords{{"additionalProperties", "object"},
                                                   {"const", ""},
                                                   {"description", ""},
                                                   {"enum", ""},
                                                   {"items", "array"},
                                                   {"maxItems", "array"},
                                                   {"maxLength", "string"},
                                                   {"maximum", "integer"},
                                                   {"minItems", "array"},
                                                   {"minLength", "string"},
                                                   {"minimum", "integer"},
                                                   {"properties", "object"},
                                                   {"required", "object"},
                                                   {"title", ""},
                                                   {"type", ""}};

std::optional<std::string> type_of(const json& value) {
    if (value.is_array()) return "array";
    if (value.is_boolean()) return "boolean";
    if (value.is_number_integer()) return "integer";
    if (value.is_object()) return "object";
    if (value.is_string()) return "string";
    return std::nullopt;
}

std::optional<json> complete(json schema, const json& value);

/// For members and items that the value does not have, so that any schema is correct.
const json kAnySchema{{"type", "boolean"}};

std::optional<json> complete_object(json schema, const json& value) {
    const json additional = schema.value("additionalProperties", json(true));
    json properties = schema.value("properties", json::object());
    for (auto& [name, inner] : properties.items())
        if (!value.is_object() || !value.contains(name)) inner = kAnySchema;
    for (const json& name : schema.value("required", json::array()))
        if (!properties.contains(name)) properties[name.get<std::string>()] = kAnySchema;
    if (value.is_object())
        for (const auto& [name, member] : value.items()) {
            const bool declared =
                schema.contains("properties") && schema["properties"].contains(name);
            if (!declared && additional == json(false)) {
                properties.erase(name);
                continue;
            }
            auto inner = complete(declared ? properties[name] : additional, member);
            if (!inner) return std::nullopt;
            properties[name] = *inner;
        }
    schema["properties"] = properties;
    schema["additionalProperties"] = false;
    return schema;
}

std::optional<json> complete_array(json schema, const json& value) {
    const json items = schema.value("items", json(true));
    if (items.is_array()) return std::nullopt;
    schema["items"] = kAnySchema;
    if (!value.is_array()) return schema;
    for (std::size_t i = 0; i < value.size(); ++i) {
        const auto inner = complete(items, value[i]);
        if (!inner || (i > 0 && schema["items"] != *inner)) return std::nullopt;
        schema["items"] = *inner;
    }
    return schema;
}

/// Returns a schema of our subset that gives the same result for this value, or nullopt if there is
/// none.
std::optional<json> complete(json schema, const json& value) {
    if (schema == json(true)) schema = json::object();
    if (!schema.is_object()) return std::nullopt;
    if (!schema.contains("type")) {
        const auto type = type_of(value);
        if (!type) return std::nullopt;
        schema["type"] = *type;
    }
    for (const auto& [name, argument] : schema.items()) {
        const auto known = kKeywords.find(name);
        if (known == kKeywords.end()) return std::nullopt;
        if (!known->second.empty() && json(known->second) != schema["type"]) return std::nullopt;
    }
    if (schema["type"] == "object") return complete_object(std::move(schema), value);
    if (schema["type"] == "array") return complete_array(std::move(schema), value);
    return schema;
}

/// Multiplies `minimum` or `maximum` and the value by 10, because the suite uses fractions such as
/// 1.1 and our subset has only integers.
void multiply_by_10(json& schema, json& value) {
    if (!schema.is_object() || schema.size() != 1 || !value.is_number()) return;
    auto& limit = schema.begin().value();
    if (!schema.contains("minimum") && !schema.contains("maximum")) return;
    for (json* number : {&limit, &value})
        *number = static_cast<std::int64_t>(std::lround(number->get<double>() * 10));
}

/// The number of cases that fit the subset, by expected result.
struct Cases {
    int valid = 0;
    int invalid = 0;
};

Cases run_file(const std::filesystem::path& file) {
    Cases cases;
    for (const json& group : json::parse(std::ifstream{file}))
        for (const json& test : group["tests"]) {
            json original = group["schema"], instance = test["data"];
            multiply_by_10(original, instance);
            const auto completed = complete(original, instance);
            if (!completed) continue;
            const auto text = base::parse_json(completed->dump());
            const auto value = base::parse_json(instance.dump());
            if (!text || !value) continue;  // contains a fraction
            const auto schema = contract::Schema::parse(*text);
            if (!schema) continue;  // several types, `number` or `null`
            EXPECT_EQ(schema->check(*value).has_value(), test["valid"].get<bool>())
                << file << ": " << group["description"] << ", " << test["description"] << "\n"
                << *completed;
            ++(test["valid"] ? cases.valid : cases.invalid);
        }
    return cases;
}

}  // namespace

TEST(JsonSchemaSuite, gives_the_expected_result_for_all_cases_of_the_subset) {
    ASSERT_TRUE(std::filesystem::exists(kSuite))
        << "Run scripts/setup --first-tier to install the suite.";
    std::map<std::string, Cases> cases;
    for (const auto& file : std::filesystem::directory_iterator{kSuite})
        if (file.path().extension() == ".json") cases[file.path().stem()] = run_file(file.path());
    const std::map<std::string, Cases> minimum{{"additionalProperties", {4, 2}},
                                               {"const", {4, 7}},
                                               {"enum", {4, 4}},
                                               {"items", {3, 1}},
                                               {"maxItems", {2, 1}},
                                               {"maxLength", {3, 1}},
                                               {"maximum", {2, 1}},
                                               {"minItems", {2, 1}},
                                               {"minLength", {2, 2}},
                                               {"minimum", {2, 1}},
                                               {"properties", {4, 2}},
                                               {"required", {3, 1}},
                                               {"type", {6, 26}}};
    for (const auto& [keyword, count] : minimum) {
        EXPECT_GE(cases[keyword].valid, count.valid) << keyword;
        EXPECT_GE(cases[keyword].invalid, count.invalid) << keyword;
    }
}
