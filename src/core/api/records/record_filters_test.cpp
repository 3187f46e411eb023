// SPDX-License-Identifier: Apache-2.0
#include "api/records/record_filters.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "registers/library_types.hpp"
#include "registers/parser/parser.hpp"

namespace api {

namespace {

using base::Json;
using testing::HasSubstr;

constexpr const char* kFeesEntry = R"({"singular":"fee","members":["state","amount"],
    "schema":{"type":"object","properties":{"amount":{"type":"string","format":"decimal:2"},
    "day":{"type":"string","format":"date"},"rank":{"type":"integer"},"paid":{"type":"boolean"},
    "state":{"type":"string","enum":["draft","issued"]},"lines":{"type":"array","items":{
        "type":"object","properties":{"product":{"type":"string"}}}}}},
    "was":{"amount":["sum","price"]},"removed":["fax"],"defaults":{"rank":0}})";

/// Returns an empty text if the query is accepted.
std::string find_mistake_in(const std::string& parameters_text, const Json& entry) {
    ListParameters parameters{parameters_text};
    const RecordQuery query{.collection = "fees",
                            .filters = take_filters(parameters),
                            .sort = parameters.take("sort").value_or("")};
    if (const auto refusal = parameters.refuse()) return refusal->body;
    return find_query_mistake(query, registers::parse_table("fees", entry)).value_or("");
}

TEST(CurrentForm, renames_drops_and_adds_members) {
    const auto description = registers::parse_table("fees", base::parse_json(kFeesEntry).value());
    const auto current = [&](const char* text) {
        return base::write_json(description.lineage.current_form(base::parse_json(text).value()));
    };
    EXPECT_EQ(current(R"({"fax":"1","price":"2.00"})"), R"({"amount":"2.00","rank":0})");
    EXPECT_EQ(current(R"({"price":"2.00","rank":4,"sum":"3.00"})"),
              R"({"amount":"3.00","rank":4})");
    EXPECT_EQ(current(R"({"amount":"1.00"})"), R"({"amount":"1.00","rank":0})");
    EXPECT_EQ(current("7"), "7");
}

TEST(RecordFilters, name_the_mistake_and_its_correction) {
    auto entry = base::parse_json(kFeesEntry).value();
    const std::pair<const char*, const char*> cases[] = {
        {"le.amuont=1", "Did you mean `amount`?"},
        {"sort=price", "is now called `amount`"},
        {"where.amount=1,5", "such as 1.5"},
        {"lt.day=2027-02-29", "YYYY-MM-DD"},
        {"ge.rank=1.5", "a whole number"},
        {"ne.paid=yes", "true or false"},
        {R"(in.state=["draft","isued"])", "Did you mean `issued`?"},
        {"in.state=draft", "a list in JSON"},
        {"in.state=[null]", "a list in JSON"},
        {"empty.day=1", "true or false"},
        {"where.lines=x", "refers to"},
        {"where.lines.product=x", "is nested"}};
    for (const auto& [query, message] : cases)
        EXPECT_THAT(find_mistake_in(query, entry), HasSubstr(message)) << query;
    EXPECT_EQ(find_mistake_in("ge.amount=2&lt.state=e&refers.lines.product=x&sort=key", entry), "");

    entry.erase("singular");
    EXPECT_EQ(find_mistake_in("where.other=1&where.rank=x&sort=other", entry), "");
    EXPECT_THAT(find_mistake_in("lt.rank=x", entry), HasSubstr("a whole number"));
}

TEST(BoundView, has_the_given_day_and_needs_its_caller) {
    const registers::Registers contracts{
        registers::parse_register(base::parse_json(R"({"description":{"views":[
        {"name":"Due soon","collection":"fees","sort":"-day","where":[
            {"member":"day","op":"le","variable":"today","days":30},
            {"member":"rank","op":"in","value":[1,2]}]},
        {"name":"Mine","collection":"fees","where":[{"member":"by","op":"eq","variable":"caller"}]},
        {"name":"Odd","collection":"fees","where":[{"op":"like"},7]},
        {"name":"Later","collection":"fees","where":[
            {"member":"day","op":"le","variable":"tomorrow","value":"2027-01-01"}]},
        {"name":"Nested","collection":"fees","where":[{"op":"none","collection":"fees","by":"fee",
            "where":[{"member":"day","op":"eq","variable":"tomorrow","other":"day"}]}]}]}})")
                                      .value())};
    const auto filters_of = [&](const char* name) {
        return bind_view(*find_view(contracts, "fees", name).value(), {});
    };
    const auto filters = filters_of("Due soon").value();
    ASSERT_EQ(filters.size(), 2U);
    EXPECT_EQ(filters[0].write_value(), "1970-01-31");
    EXPECT_EQ(filters[1].write_value(), "[1,2]");
    EXPECT_THAT(filters_of("Mine").error(), HasSubstr("Sign in"));
    for (const char* name : {"Odd", "Later", "Nested"})
        EXPECT_THAT(filters_of(name).error(), HasSubstr("invalid condition")) << name;
    EXPECT_THAT(find_view(contracts, "fees", "Due son").error(), HasSubstr("`Due soon`?"));
    EXPECT_FALSE(find_view(contracts, "books", "Mine"));
}

TEST(Table, ignores_parts_that_have_another_type) {
    for (const char* text :
         {"null", "7", R"("x")", "[[]]", R"({"a":[1],"properties":3,"items":[]})"}) {
        const auto odd = base::parse_json(text).value();
        auto entry = Json::object();
        for (const char* name : {"schema", "members", "key", "was", "removed", "hidden"})
            entry.set(name, odd);
        const auto description = registers::parse_table("fees", entry);
        const auto record = Json::object({{"b", 1}});
        EXPECT_EQ(description.lineage.current_form(record), record) << text;
        EXPECT_FALSE(description.is_hidden);
        const auto parsed = registers::parse_register(
            Json::object({{"collections", Json::object({{"fees", entry}})}, {"description", odd}}));
        EXPECT_FALSE(find_view({parsed}, "fees", "Due"));
        EXPECT_THAT(
            registers::write_library_types(registers::TypeLanguage::python, *parsed, {{"9", odd}}),
            HasSubstr("\"fees\": object,"));
    }
}

}  // namespace

}  // namespace api
