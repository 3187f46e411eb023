// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "base/base64url.hpp"
#include "contract/contract.hpp"

namespace contract {

namespace {

using base::Fault;
using base::Json;

Json params() {
    return *base::parse_json(R"({"type":"object","additionalProperties":false,"required":["id"],
        "properties":{"id":{"type":"string","maxLength":3}}})");
}

std::string image_text(std::int64_t ports) {
    return base::base64url(oisc::encode({ports, 0, 3, false, {3, 3, -1, 0}, {}}));
}

Json payload() {
    return Json::object({{"cells", 100},
                         {"collections", Json::Array{"a", "b"}},
                         {"gas_max", 1'000},
                         {"iat", 0},
                         {"image", image_text(1)},
                         {"name", "store_it"},
                         {"params", params()},
                         {"roles", Json::Array{}},
                         {"version", 1}});
}

Json with(const char* member, Json value) {
    Json changed = payload();
    changed.set(member, std::move(value));
    return changed;
}

}  // namespace

TEST(Function, is_parsed_from_a_valid_payload) {
    const auto function = parse_function(with("source", "text"), Limits{});
    ASSERT_TRUE(function.has_value());
    EXPECT_EQ(function->name, "store_it");
    EXPECT_EQ(function->version, 1);
    EXPECT_EQ(function->cells, 100);
    EXPECT_EQ(function->gas_max, 1'000);
    EXPECT_EQ(function->collections, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(function->image.cells.size(), 4U);
    EXPECT_EQ(function->params.document(), params());
}

TEST(Function, is_refused_with_the_name_of_the_invalid_member) {
    struct Case {
        const char* member;
        Json value;
        Fault fault;
        const char* detail;
    };
    const Json::Array seventeen(17, Json{"a"});
    const std::vector<Case> cases{
        {"more", 1, Fault::payload_members, "function token"},
        {"name", 5, Fault::payload_value, "name"},
        {"name", "", Fault::payload_value, "name"},
        {"name", "Store", Fault::payload_value, "name"},
        {"name", "9lives", Fault::payload_value, "name"},
        {"name", "a-b", Fault::payload_value, "name"},
        {"name", std::string(65, 'a'), Fault::payload_value, "name"},
        {"version", 0, Fault::payload_value, "version"},
        {"version", "1", Fault::payload_value, "version"},
        {"iat", -1, Fault::payload_value, "iat"},
        {"source", 5, Fault::payload_value, "source"},
        {"collections", "a", Fault::payload_value, "collections"},
        {"collections", Json::Array{"b", "a"}, Fault::payload_value, "collections"},
        {"collections", Json::Array{"a", "a"}, Fault::payload_value, "collections"},
        {"collections", Json::Array{"A"}, Fault::payload_value, "collections"},
        {"collections", seventeen, Fault::payload_value, "collections"},
        {"collections", Json::Array{"a", "wallets"}, Fault::reserved_name, "wallets"},
        {"roles", Json::Array{1}, Fault::payload_value, "roles"},
        {"params", 5, Fault::bad_schema, "/: a schema must be an object"},
        {"params", Json::object({{"type", "string"}}), Fault::bad_schema,
         "/: the type must be object"},
        {"params",
         Json::object(
             {{"type", "object"},
              {"additionalProperties", false},
              {"properties", Json::object({{"action", Json::object({{"type", "string"}})}})}}),
         Fault::bad_schema,
         "/properties/action: the name `action` is reserved for the name of the function"},
        {"image", 5, Fault::payload_value, "image"},
        {"image", "====", Fault::bad_image, "base64url"},
        {"image", "AAAA", Fault::bad_image, "image"},
        {"cells", 3, Fault::bad_budget, "cells"},
        {"cells", 65'537, Fault::bad_budget, "cells"},
        {"cells", "4", Fault::payload_value, "cells"},
        {"gas_max", 0, Fault::bad_budget, "gas_max"},
        {"gas_max", 1'000'001, Fault::bad_budget, "gas_max"},
    };
    for (const auto& c : cases) {
        const auto function = parse_function(with(c.member, c.value), Limits{});
        ASSERT_FALSE(function.has_value()) << c.member << base::write_json(c.value);
        EXPECT_EQ(function.fault(), c.fault) << c.member << base::write_json(c.value);
        EXPECT_EQ(function.error().detail, c.detail);
    }
    const Json complete = payload();
    for (const auto& member : *complete.members()) {
        Json incomplete = complete;
        incomplete.erase(member.name);
        EXPECT_EQ(parse_function(incomplete, Limits{}).fault(), Fault::payload_members)
            << member.name;
    }
    EXPECT_EQ(parse_function(Json{5}, Limits{}).fault(), Fault::payload_members);
}

TEST(Function, is_refused_if_its_image_names_an_unknown_list_of_ports) {
    const auto latest = latest_port_list().number();
    EXPECT_EQ(parse_function(with("image", image_text(latest)), Limits{})->ports,
              &latest_port_list());
    for (const std::int64_t unknown : {std::int64_t{0}, latest + 1})
        EXPECT_EQ(parse_function(with("image", image_text(unknown)), Limits{}).fault(),
                  Fault::bad_image);
}

TEST(Function, can_use_as_many_cells_and_as_much_gas_as_the_network_allows) {
    for (const auto& [member, value] :
         {std::pair{"cells", 4}, {"cells", 65'536}, {"gas_max", 1}, {"gas_max", 1'000'000}})
        EXPECT_TRUE(parse_function(with(member, value), Limits{}).has_value()) << member << value;
    EXPECT_FALSE(parse_function(payload(), Limits{99, 1'000'000}).has_value());
    EXPECT_FALSE(parse_function(payload(), Limits{65'536, 999}).has_value());
}

TEST(Function, cannot_declare_a_collection_of_the_protocol) {
    for (const char* name :
         {"wallets", "keys", "seqs", "functions", "params", "finality", "epochs"}) {
        EXPECT_TRUE(is_protocol_collection(name));
        EXPECT_EQ(parse_function(with("collections", Json::Array{name}), Limits{}).fault(),
                  Fault::reserved_name);
    }
    EXPECT_FALSE(is_protocol_collection("students"));
}

TEST(Function, checks_all_members_of_an_action_except_its_name) {
    const auto function = parse_function(payload(), Limits{});
    ASSERT_TRUE(function.has_value());
    EXPECT_TRUE(check_arguments(*function, Json::object({{"action", "store_it"}, {"id", "abc"}})));
    const auto too_long =
        check_arguments(*function, Json::object({{"action", "store_it"}, {"id", "abcd"}}));
    EXPECT_EQ(too_long.fault(), Fault::bad_arguments);
    EXPECT_EQ(too_long.error().detail, "/id: maxLength is 3");
    EXPECT_EQ(check_arguments(*function, Json::object({{"action", "store_it"}})).error().detail,
              "/id: is missing");
}

}  // namespace contract
