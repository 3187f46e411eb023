// SPDX-License-Identifier: Apache-2.0
// Follows the range of a decimal from the source to the contract, clients, node and designer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "client/changes/compared_contract.hpp"
#include "contract/decimal_range.hpp"
#include "contract/disclosure.hpp"
#include "contract/schema.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "test_node/test_node.hpp"
#include "workbench/source_fixture.hpp"

namespace design {

namespace {

using base::Json;
using testing::HasSubstr;

std::string write_marks(const std::string& type, int version = 1) {
    return "contract school version " + std::to_string(version) +
           ";\ncollection marks {\n    key id: int;\n    grade?: private " + type +
           ";\n    create, update by clerk;\n}\n";
}

TEST(DecimalRanges, a_contract_checks_public_arguments_and_each_write) {
    workbench::run_contract_source(R"(
collection rooms { key id: int; heat: decimal(1, -0.5..30) default 20; create, update; }
action warm(room: ref rooms, steps: [decimal(1, 0.1..5.0)](1..3)) {
    for (step in steps) { rooms[room].heat = rooms[room].heat + step; }
}
test "limits" {
    create_room({ id: 1, heat: -0.5 }) by "a";
    create_room({ id: 2, heat: 30.0 }) by "a";
    create_room({ id: 3, heat: 0 - 0.6 }) by "a"
        fails "rooms[\"3\"].heat must be from -0.5 to 30.0";
    warm("1", [0.1, 5.0 + 0.1]) by "a" fails "steps must be from 0.1 to 5.0";
    warm("2", [0.1]) by "a" fails "rooms[\"2\"].heat must be from -0.5 to 30.0";
})");
}

TEST(DecimalRanges, a_node_checks_a_disclosure_but_the_consensus_rules_ignore_the_range) {
    const auto plain = base::parse_json(R"({"type": "array", "items":
        {"type": "string", "format": "decimal:1", "description": "from 1.0 to 5.0"}})")
                           .value();
    const Json grades = Json::Array{"5.0", "10.0"};
    EXPECT_TRUE(contract::Schema::parse(plain, 2)->check(grades));
    const std::vector given{contract::make_disclosure(std::string(16, 's'), grades)};
    const auto checked = contract::check_disclosures(
        contract::private_schema(plain), contract::sealed_value(given[0].digest), given);
    ASSERT_FALSE(checked);
    EXPECT_EQ(checked.error().detail, "/1: must be from 1.0 to 5.0");
    for (const char* text : {"from 1.0", "from 1 to 5", "from 5.0 to 1.0", "from 1.0 to 5.0 kg"})
        EXPECT_FALSE(contract::DecimalRange::of_schema(
            Json::object({{"description", text}, {"format", "decimal:1"}})));
}

TEST(DecimalRanges, an_import_and_a_call_name_the_range) {
    const test_node::TestNode node{
        {write_marks("decimal(1, 1.0..5.0)"), {{"alice", {"clerk", "reads_marks"}}}}};
    const auto& alice = node.user("alice");
    const auto rows = alice.import_table("marks", "id,grade\n1,5\n2,5.1\n");
    EXPECT_NE(rows.at(0).status, tables::RowStatus::faulty);
    EXPECT_THAT(rows.at(1).note, HasSubstr("grade must be a number from 1.0 to 5.0"));
    EXPECT_THAT(
        [&] { alice.submit(R"([{"action":"create_mark","record":{"id":3,"grade":"0.9"}}])"); },
        testing::ThrowsMessage<std::exception>(HasSubstr("from 1.0 to 5.0")));
}

TEST(DecimalRanges, a_version_can_widen_a_range_but_not_narrow_it) {
    const auto is_refused = [](const char* before, const char* after) {
        const auto compile = [](const std::string& text) {
            return client::Source{"", text, lang::compile(text).value()};
        };
        return !client::ComparedContract(compile(write_marks(before)),
                                         compile(write_marks(after, 2)))
                    .difference.obstacles.empty();
    };
    EXPECT_FALSE(is_refused("decimal(1, 1..5)", "decimal(1, 0.7..6)"));
    EXPECT_FALSE(is_refused("decimal(1, -1..5)", "decimal(1)"));
    EXPECT_TRUE(is_refused("decimal(1, 1..5)", "decimal(1, 1..4.9)"));
    EXPECT_TRUE(is_refused("decimal(1)", "decimal(1, 0..5)"));
}

TEST(DecimalRanges, a_change_of_type_keeps_the_range) {
    const auto edit = parse_edit(base::parse_json(R"({"verb": "convert", "collection": "marks",
        "member": "grade", "label": "Old", "type": "decimal", "decimals": 2})")
                                     .value());
    EXPECT_THAT(edit_source(write_marks("decimal(1, -1.5..-0.5)"), {&edit, 1}),
                HasSubstr("grade_2?: private decimal(2, -1.5..-0.5)"));
    EXPECT_THAT(edit_source(write_marks("int(1..5)"), {&edit, 1}),
                HasSubstr("grade_2?: private decimal(2, 1..5)"));
}

}  // namespace

}  // namespace design
