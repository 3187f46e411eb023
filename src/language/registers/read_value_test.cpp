// SPDX-License-Identifier: Apache-2.0
#include "registers/read_value.hpp"

#include <gtest/gtest.h>

#include <map>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "registers/types/type_json.hpp"
#include "tests/source_tree.hpp"

namespace registers {

namespace {

std::string repeat_case_text(const base::Json& one, const char* member) {
    std::string text;
    for (auto left = base::loose::number_or(one, "repeat", 1); left > 0; --left)
        text += base::loose::text_or_empty(one, member);
    return text;
}

std::expected<base::Json, Mistake> read_value_case(const base::Json& schema,
                                                   const base::Json& one) {
    const auto utc = text::find_icu_zone("+00:00");
    const std::map<std::string, Locale> locales{
        {"de", {.spelling = Locale::Spelling::decimal_comma, .zone = utc}},
        {"en", {.spelling = Locale::Spelling::decimal_point, .zone = utc}},
        {"program", make_program_locale()}};
    auto type = read_column_type(schema);
    type.is_private = one.find("private") != nullptr;
    return read_value(type, *contract::Schema::parse(schema), repeat_case_text(one, "text"),
                      locales.at(base::loose::text_or_empty(one, "locale")));
}

}  // namespace

TEST(ReadValue, passes_the_cases_of_all_clients) {
    namespace loose = base::loose;
    const std::map<std::string, Mistake> mistakes{
        {"early_year", Mistake::early_year},         {"not_of_pattern", Mistake::not_of_pattern},
        {"no_such_day", Mistake::no_such_day},       {"not_of_type", Mistake::not_of_type},
        {"outside_schema", Mistake::outside_schema}, {"too_many_bytes", Mistake::too_many_bytes}};
    const auto file = base::parse_json(source_tree::read("tests/value_cases.json")).value();
    const auto& cases = loose::items_or_none(loose::member_or_null(file, "cases"));
    ASSERT_FALSE(cases.empty());
    for (const base::Json& one : cases) {
        const auto& schema =
            loose::part_or_null(file, {"schemas", loose::text_or_empty(one, "schema")});
        std::expected<base::Json, Mistake> expected = loose::member_or_null(one, "value");
        if (expected->string() != nullptr) expected = base::Json{repeat_case_text(one, "value")};
        if (one.find("mistake") != nullptr)
            expected = std::unexpected{mistakes.at(loose::text_or_empty(one, "mistake"))};
        EXPECT_TRUE(read_value_case(schema, one) == expected) << base::write_json(one);
    }
}

TEST(ReadValue, has_the_types_that_the_page_gets_for_its_cases) {
    const auto file = base::parse_json(source_tree::read("tests/value_cases.json")).value();
    for (const auto& [name, schema] : base::loose::members_or_none(file, "schemas"))
        EXPECT_EQ(write_type(schema), base::loose::part_or_null(file, {"types", name})) << name;
}

TEST(ReadValue, takes_exactly_the_private_values_that_fit_a_disclosure) {
    const std::string salt(contract::kSaltBytes, 's');
    for (std::size_t length = 12'255; length < 12'265; ++length) {
        const base::Json value{std::string(length, 'a')};
        EXPECT_EQ(fits_disclosure(value), contract::make_disclosure(salt, value).text.size() <=
                                              contract::kDisclosureBytesMax);
    }
}

}  // namespace registers
