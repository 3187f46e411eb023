// SPDX-License-Identifier: Apache-2.0
#include "contract/schema.hpp"

#include <gtest/gtest.h>

namespace contract {

namespace {

base::Json json(std::string_view text) {
    const auto parsed = base::parse_json(text);
    EXPECT_TRUE(parsed.has_value()) << text;
    return parsed ? *parsed : base::Json{};
}

}  // namespace

TEST(Schema, is_refused_with_a_pointer_to_the_unsupported_part) {
    struct Case {
        const char* text;
        const char* error;
    };
    for (const auto& [text, error] : {
             Case{R"(true)", "/: a schema must be an object"},
             Case{R"({})", "/: type must be"},
             Case{R"({"type":"number"})", "/: type must be"},
             Case{R"({"type":["string","integer"]})", "/: type must be"},
             Case{R"({"type":"string","pattern":"a*"})", "/: keyword pattern"},
             Case{R"({"type":"string","format":"email"})", "/: format must be"},
             Case{R"({"type":"string","format":"decimal:10"})", "/: format must be"},
             Case{R"({"type":"integer","format":"date"})", "/: keyword format cannot be used"},
             Case{R"({"type":"string","minLength":-1})", "/: minLength"},
             Case{R"({"type":"string","maxLength":"5"})", "/: maxLength"},
             Case{R"({"type":"array","minItems":true,"items":{"type":"string"}})", "/: minItems"},
             Case{R"({"type":"integer","minimum":"1"})", "/: minimum"},
             Case{R"({"type":"string","title":5})", "/: title"},
             Case{R"({"type":"string","enum":"a"})", "/: enum"},
             Case{R"({"type":"object"})", "/: additionalProperties"},
             Case{R"({"type":"object","additionalProperties":true})", "/: additionalProperties"},
             Case{R"({"type":"object","additionalProperties":{}})", "/: additionalProperties"},
             Case{R"({"type":"object","additionalProperties":false,"properties":[]})",
                  "/: properties"},
             Case{R"({"type":"object","additionalProperties":false,"required":"a"})",
                  "/: required must be"},
             Case{R"({"type":"object","additionalProperties":false,"required":["a"]})",
                  "/: required must list"},
             Case{R"({"type":"object","additionalProperties":false,"properties":{"a/b":{}}})",
                  "/properties/a~1b: type"},
             Case{R"({"type":"array","items":{"type":"object"}})", "/items: additionalProperties"},
             Case{R"({"type":"array"})", "/: items is missing"},
             Case{R"({"type":"string","items":{"type":"string"}})",
                  "/: keyword items cannot be used"},
             Case{R"({"type":"object","additionalProperties":false,"items":7})",
                  "/: keyword items cannot be used"},
             Case{R"({"type":"integer","required":["a"]})", "/: keyword required cannot be used"},
             Case{R"({"type":"string","enum":[]})", "/: enum"},
         }) {
        const auto schema = Schema::parse(json(text));
        ASSERT_FALSE(schema.has_value()) << text;
        EXPECT_EQ(schema.fault(), base::Fault::bad_schema) << text;
        EXPECT_TRUE(schema.error().detail.starts_with(error)) << schema.error().detail;
    }
}

TEST(Schema, has_no_formats_in_protocol_version_1) {
    const auto document = json(R"({"type":"array","items":{"type":"string","format":"date"}})");
    EXPECT_TRUE(Schema::parse(document).has_value());
    EXPECT_EQ(Schema::parse(document, false).error().detail,
              "/items: keyword format is not supported");
}

TEST(Schema, says_what_a_value_of_a_format_must_be) {
    struct Case {
        const char* format;
        const char* valid;
        const char* invalid;
        const char* error;
    };
    for (const auto& [format, valid, invalid, error] : {
             Case{"date", "2028-02-29", "2027-02-29", "/: must be a date such as 2027-03-01"},
             Case{"decimal:3", "-0.500", "-0.5", "/: must be a number such as 12.500"},
             Case{"key", "Zoë/1", "", "/: must have 1 to 128 bytes"},
             Case{"ref:books", "B1", "a\nb", "/: must have 1 to 128 bytes"},
             Case{"text", "a\nb", "eleven\nchar", "/: maxLength is 10"},
         }) {
        const auto schema = Schema::parse(
            base::Json::object({{"format", format}, {"maxLength", 10}, {"type", "string"}}));
        ASSERT_TRUE(schema.has_value()) << format;
        EXPECT_TRUE(schema->check(valid).has_value()) << format;
        const auto result = schema->check(invalid);
        ASSERT_FALSE(result.has_value()) << format;
        EXPECT_TRUE(result.error().detail.starts_with(error)) << result.error().detail;
    }
}

TEST(Schema, refuses_values_with_a_pointer_to_the_first_mismatch) {
    const auto schema = Schema::parse(json(R"({
        "type": "object", "additionalProperties": false, "title": "t", "description": "d",
        "required": ["name"],
        "properties": {
            "name": {"type": "string", "minLength": 1, "maxLength": 4},
            "age": {"type": "integer", "minimum": 0, "maximum": 150},
            "on": {"type": "boolean"},
            "kind": {"type": "string", "enum": ["a", "b"]},
            "format": {"type": "integer", "const": 1},
            "a~b": {"type": "boolean"},
            "tags": {"type": "array", "minItems": 1, "maxItems": 2, "items": {"type": "string"}},
            "inner": {"type": "object", "additionalProperties": false, "required": ["x"],
                      "properties": {"x": {"type": "boolean"}}}}})"));
    ASSERT_TRUE(schema.has_value());
    struct Case {
        const char* value;
        const char* error;  // empty if the value matches
    };
    for (const auto& [value, error] : {
             Case{R"({"name":"学生学生"})", ""},
             Case{R"({"name":"x","age":0,"on":true,"kind":"b","format":1,"tags":["a","b"],
                      "inner":{"x":false},"a~b":true})",
                  ""},
             Case{R"([])", "/: must be an object"},
             Case{R"({})", "/name: is missing"},
             Case{R"({"name":""})", "/name: minLength is 1"},
             Case{R"({"name":"学生学生学"})", "/name: maxLength is 4"},
             Case{R"({"name":5})", "/name: must be a string"},
             Case{R"({"name":null})", "/name: must be a string"},
             Case{R"({"name":"x","age":-1})", "/age: minimum is 0"},
             Case{R"({"name":"x","age":151})", "/age: maximum is 150"},
             Case{R"({"name":"x","age":"1"})", "/age: must be an integer"},
             Case{R"({"name":"x","on":1})", "/on: must be a boolean"},
             Case{R"({"name":"x","kind":"c"})", "/kind: "},
             Case{R"({"name":"x","format":2})", "/format: "},
             Case{R"({"name":"x","a~b":0})", "/a~0b: "},
             Case{R"({"name":"x","tags":[]})", "/tags: minItems is 1"},
             Case{R"({"name":"x","tags":["a","b","c"]})", "/tags: maxItems is 2"},
             Case{R"({"name":"x","tags":["a",5]})", "/tags/1: must be a string"},
             Case{R"({"name":"x","inner":{}})", "/inner/x: is missing"},
             Case{R"({"name":"x","inner":{"x":true,"y/z":1}})", "/inner/y~1z: unknown member"},
             Case{R"({"name":"x","action":"f"})", "/action: unknown member"},
         }) {
        const auto result = schema->check(json(value));
        EXPECT_EQ(result.has_value(), *error == '\0') << value;
        if (result.has_value()) continue;
        EXPECT_EQ(result.fault(), base::Fault::bad_arguments) << value;
        EXPECT_TRUE(result.error().detail.starts_with(error)) << result.error().detail;
    }
}

}  // namespace contract
