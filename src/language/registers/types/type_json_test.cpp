// SPDX-License-Identifier: Apache-2.0
#include "registers/types/type_json.hpp"

#include <gtest/gtest.h>

#include "lang/compiler.hpp"
#include "registers/parser/parser.hpp"

namespace registers {

namespace {

std::string write_declared_type(const std::string& type) {
    const auto compiled = lang::compile(
        "contract c version 1; collection t { key id: int; a: " + type + "; create; }");
    EXPECT_TRUE(compiled) << type;
    return base::write_json(
        write_type(parse_register(compiled.value())->table("t").column("a").schema));
}

std::string write_type_of_text(const std::string& schema, const char* name = "") {
    return base::write_json(write_type(base::parse_json(schema).value(), name));
}

TEST(ServedType, has_the_kind_and_the_limits_of_the_source) {
    for (const auto& [source, served] : std::initializer_list<std::pair<const char*, const char*>>{
             {"string(1..9)", R"({"kind":"string","max":9,"min":1})"},
             {"text(0..500)", R"({"kind":"text","max":500})"},
             {"private email", R"({"kind":"email","max":254,"min":3,"private":true})"},
             {R"(string("b", "a"))", R"({"choices":["b","a"],"kind":"choice"})"},
             {"ref t", R"({"kind":"ref","max":128,"min":1,"target":"t"})"},
             {"int", R"({"kind":"int"})"},
             {"int(0..5)", R"({"kind":"int","max":5,"min":0})"},
             {"decimal(1, 1.0..5.0)", R"({"decimals":1,"kind":"decimal","range":["1.0","5.0"]})"},
             {"bool", R"({"kind":"bool"})"},
             {"date", R"({"kind":"date"})"},
             {"time", R"({"kind":"time"})"},
             {"wallet", R"({"kind":"wallet"})"},
             {"organisation", R"({"kind":"organisation"})"},
             {R"(private file(2 KB, "image/*"))",
              R"({"bytes_max":2000,"kind":"file","media_types":["image/*"],"private":true})"},
             {"[date](1..3)", R"({"items":{"kind":"date"},"kind":"list","max":3,"min":1})"},
             {"{ b: bool; c?: private int; }",
              R"({"kind":"object","parts":{"b":{"kind":"bool"},"c":{"kind":"int","private":true}},)"
              R"("required":["b"]})"}})
        EXPECT_EQ(write_declared_type(source), served);
}

TEST(ServedType, presumes_dates_and_wallets_only_without_a_format) {
    const std::string ten = R"({"type":"string","minLength":10,"maxLength":10)";
    EXPECT_TRUE(write_type_of_text(ten + '}', "due_date").contains(R"("presumed":"date")"));
    EXPECT_FALSE(write_type_of_text(ten + '}', "code").contains("presumed"));
    EXPECT_FALSE(write_type_of_text(ten + R"(,"format":"key"})", "day").contains("presumed"));
    EXPECT_TRUE(write_type_of_text(R"({"type":"string","title":"YYYY-MM-DD"})").contains("date"));
    EXPECT_FALSE(
        write_type_of_text(R"({"type":"string","title":"YYYY-MM-DD HH:MM"})").contains("date"));
    EXPECT_TRUE(write_type_of_text(R"({"type":"string","minLength":43,"maxLength":43})")
                    .contains(R"("presumed":"wallet")"));
}

TEST(ServedType, of_a_damaged_private_value_stays_private) {
    EXPECT_EQ(write_type_of_text(R"({"type":"array","items":{"properties":{"...":{}}}})"),
              R"({"kind":"any","private":true})");
    EXPECT_EQ(write_type_of_text(R"({"type":7,"enum":"a","properties":[1]})"), R"({"kind":"any"})");
}

TEST(ServedType, leaves_room_for_the_answer_around_it) {
    std::string schema = "{}";
    for (int depth = 0; depth < 15; ++depth) schema = R"({"properties":{"a":)" + schema + "}}";
    EXPECT_TRUE(base::parse_json("[[[[[[[" + write_type_of_text(schema) + "]]]]]]]"));
}

}  // namespace

}  // namespace registers
