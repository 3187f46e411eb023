// SPDX-License-Identifier: Apache-2.0
#include "registers/types/value_type.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "contract/schema.hpp"
#include "registers/schema.hpp"
#include "registers/types/kind.hpp"

namespace registers {

using base::Json;

TEST(ValueType, reads_describes_and_compares_its_own_example) {
    struct Case {
        const char* schema;
        const char* source;
        const char* typed;
        const char* value;
    };
    for (const auto& [text, source, typed, value] : std::vector<Case>{
             {R"({"type":"boolean"})", "bool", "TRUE", "true"},
             {R"({"type":"integer","minimum":3,"maximum":5})", "int(3..5)", "4", "4"},
             {R"({"type":"string","format":"date"})", "date", "2027-03-01", R"("2027-03-01")"},
             {R"({"type":"string","format":"decimal:2"})", "decimal(2)", "-1.5", R"("-1.50")"},
             {R"({"type":"string","format":"instant"})", "time", "2027-03-01T09:30:00Z",
              R"("2027-03-01T09:30:00Z")"},
             {R"({"type":"string","format":"organisation"})", "organisation", "mill", R"("mill")"},
             {R"({"type":"string","format":"wallet"})", "wallet", "x", R"("x")"},
             {R"({"type":"string","format":"ref:tools"})", "ref tools", "T1", R"("T1")"},
             {R"({"type":"string","minLength":6,"maxLength":9})", "string(6..9)", "123456",
              R"("123456")"}}) {
        const auto schema = base::parse_json(text).value();
        const auto type = read_column_type(schema);
        const auto& kind = *type.kind;
        EXPECT_EQ(write_type_source(schema), source);
        EXPECT_NE(describe_type(schema), "");
        EXPECT_EQ(base::write_json(kind.read != nullptr ? kind.read(typed, type) : Json{typed}),
                  value);
        const auto example = kind.make_example(schema);
        EXPECT_TRUE(contract::Schema::parse(schema).value().check(example)) << text;
        if (kind.is_comparable == nullptr) continue;
        EXPECT_TRUE(kind.is_comparable(example.string() != nullptr ? *example.string()
                                                                   : base::write_json(example)));
        EXPECT_FALSE(kind.is_comparable("many"));
    }
}

TEST(Kind, has_a_row_and_is_found_by_its_name) {
    for (std::size_t index = 0; index < kKindCount; ++index) {
        const auto kind = static_cast<Kind>(index);
        const auto name = name_kind(kind);
        const bool is_listed = std::ranges::count(list_kinds(), kind) == 1;
        EXPECT_EQ(parse_kind(name), is_listed ? std::optional{kind} : std::nullopt) << index;
    }
    EXPECT_EQ(parse_kind("list"), std::nullopt);
}

TEST(Kind, of_a_schema_is_that_of_its_values) {
    const auto read = [](const char* text) { return read_kind(base::parse_json(text).value()); };
    EXPECT_EQ(read(R"({"type":"string","format":"ref:tools"})"), Kind::string);
    EXPECT_EQ(read(R"({"type":"string","format":"instant"})"), Kind::time);
    EXPECT_EQ(read(R"({"type":"object"})"), Kind::object);
    EXPECT_EQ(read(R"({"type":"float"})"), Kind::any);
    EXPECT_EQ(read("{}"), Kind::any);
}

TEST(ValueType, orders_decimals_among_whole_numbers) {
    const auto key = [](const char* text) { return kDecimalType.make_sort_key(text).value(); };
    EXPECT_LT(key("-1.25"), key("-1.2"));
    EXPECT_LT(key("9.99"), make_number_sort_key(10));
    EXPECT_EQ(key("2.000"), make_number_sort_key(2));
}

TEST(ValueType, reads_and_compares_times_as_in_rfc_3339) {
    const std::string stored = "2016-12-31T23:59:59Z";
    for (const char* text :
         {"2016-12-31T23:59:59.000Z", "2016-12-31t23:59:59.999999999999z", "2016-12-31T23:59:60Z",
          "2017-01-01T00:59:59+01:00", "2016-12-31 20:29:59.5-03:30", "2016-12-31T23:59:59-00:00",
          "2017-01-01T23:58:59+23:59"}) {
        EXPECT_EQ(kInstantType.read(text, {}), Json{stored}) << text;
        EXPECT_EQ(kInstantType.make_sort_key(text), kInstantType.make_sort_key(stored)) << text;
    }
    for (const char* text :
         {"", "2027-03-01T09", "2027-03-01T09:30:00.5", "2027-03-01T09:30:00.Z",
          "2027-03-01T09:30:61Z", "2027-02-29T09:30:00Z", "2027-03-01T09:30:00+24:00",
          "2027-03-01T09:30:00+", "2027-03-01T09:30:00+01:00Z", "0001-01-01T00:00:00+00:01",
          "9999-12-31T23:59:59-00:01"}) {
        EXPECT_EQ(kInstantType.read(text, {}), Json{text});
        EXPECT_FALSE(kInstantType.is_comparable(text)) << text;
    }
    for (const char* span : {"2027-03-01", "2027-03-01T09:30:00", "2027-03-01T09:30Z"}) {
        EXPECT_EQ(kInstantType.read(span, {}), Json{span});
        EXPECT_TRUE(kInstantType.is_comparable(span)) << span;
    }
}

TEST(Schema, is_walked_through_lists_and_can_change_the_parts_of_a_value) {
    const auto schema = base::parse_json(R"({"required":["lines"],"properties":{"lines":{"items":
        {"required":["count"],"properties":{"count":{"type":"integer"},"note":7}}}}})")
                            .value();
    std::vector<std::string> parts;
    walk_schema({schema}, [&](const SchemaPart& part) {
        parts.push_back(part.path() + (part.is_required ? "" : "?"));
        return true;
    });
    EXPECT_THAT(parts, testing::ElementsAre("", "lines", "lines", "lines.count", "lines.note?"));
    const auto doubled = rewrite_value(
        {schema}, base::parse_json(R"({"lines":[{"count":1},{"count":2}],"other":3})").value(),
        [](const SchemaPart&, Json& value) {
            if (const auto* number = value.integer()) value = *number * 2;
            return true;
        });
    EXPECT_EQ(base::write_json(doubled), R"({"lines":[{"count":2},{"count":4}],"other":3})");
}

}  // namespace registers
