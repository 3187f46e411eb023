// SPDX-License-Identifier: Apache-2.0
// These tests also hold the figures of docs/LIMITS.md true.
#include "design/partition.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/contracts/role_limit.hpp"
#include "design/source_edits.hpp"
#include "design/workbook_fixture.hpp"
#include "lang/compiler.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;

/// Each sheet has a key and this many private columns, with headers of about 20 characters.
NamedTables make_wide_sheets(const std::vector<int>& widths) {
    NamedTables named;
    for (const int width : widths) {
        Table table{{"Id"}, {fmt::format("K{}", named.size())}};
        for (int column = 0; column < width; ++column) {
            table[0].push_back(fmt::format("Measured value ({})", column));
            table[1].push_back(fmt::format("value {}", column));
        }
        named.emplace_back(fmt::format("Site {}", named.size()), std::move(table));
    }
    return named;
}

void link_sheets(NamedTables& named, std::size_t from, std::size_t to) {
    named[from].second[0].push_back(fmt::format("Link {}", to));
    named[from].second[1].push_back(fmt::format("K{}", to));
}

Partition partition_audited(const NamedTables& named, bool has_protocol_3 = true,
                            bool has_protocol_4 = false) {
    const Choices choices{.title = "Survey",
                          .audit = {.needs_reasons = true, .sign_off = SignOffChoices{"Checked"}},
                          .has_protocol_3 = has_protocol_3,
                          .has_protocol_4 = has_protocol_4};
    const auto surveys = survey_file(make_workbook(named), choices, [] {});
    auto proposal = propose(surveys, choices);
    return partition_register(surveys, proposal, choices, [] {});
}

TEST(Partition, gives_twelve_sheets_of_25_columns_contracts_with_room_for_changes) {
    const auto contracts = partition_audited(make_wide_sheets(std::vector(12, 25))).value();
    ASSERT_EQ(contracts.size(), 6U);
    EXPECT_EQ(contracts[0].name, "survey");
    EXPECT_EQ(contracts[5].name, "survey_part_6");
    std::vector<Edit> edits;
    while (edits.size() < 15)
        edits.push_back({"site_11", AddColumn{fmt::format("Further value ({})", edits.size()),
                                              {.is_private = true}}});
    edits.push_back({"site_10", ConvertColumn{"measured_value_0",
                                              "Old",
                                              {.kind = Kind::date, .is_private = true},
                                              "It needs a value"}});
    const auto changed = lang::compile(edit_source(contracts[5].source, edits));
    ASSERT_TRUE(changed) << changed.error().front().message;
    EXPECT_THAT(base::write_json(changed->description),
                HasSubstr(R"("register":{"name":"survey","tables":["site_0","site_1","site_2",)"));
}

TEST(Partition, splits_narrow_sheets_that_have_too_many_actions) {
    const auto contracts = partition_audited(make_wide_sheets(std::vector(15, 1)), false).value();
    ASSERT_EQ(contracts.size(), 2U);
    EXPECT_TRUE(lang::compile(contracts[0].source));
    EXPECT_EQ(lang::compile(contracts[1].source, 3).value().description.find("register"), nullptr);
}

TEST(Partition, keeps_linked_sheets_together_up_to_their_limit) {
    auto two = make_wide_sheets({35, 35});
    link_sheets(two, 0, 1);
    EXPECT_EQ(partition_audited(two).value().size(), 1U);
    auto named = make_wide_sheets({22, 5, 22, 21});
    link_sheets(named, 0, 3);
    link_sheets(named, 2, 3);
    const auto contracts = partition_audited(named);
    ASSERT_TRUE(contracts) << contracts.error().message;
    EXPECT_THAT(contracts->at(0).sheets, ElementsAre(3, 0, 2));
    EXPECT_THAT(contracts->at(1).sheets, ElementsAre(1));
}

TEST(Partition, names_what_is_too_large_and_the_limit) {
    auto named = make_wide_sheets({1, 40, 40});
    link_sheets(named, 2, 1);
    const auto linked = partition_audited(named);
    ASSERT_FALSE(linked);
    EXPECT_THAT(linked.error().message, HasSubstr("the sheets Site 1, Site 2, so"));
    EXPECT_THAT(linked.error().message, HasSubstr("29 KiB, or about 70 private columns"));
    named = make_wide_sheets({64});
    for (auto& header : named[0].second[0]) header += " of the north wall";
    named[0].first = "S";
    const auto wide = partition_audited(named);
    ASSERT_FALSE(wide);
    EXPECT_THAT(wide.error().message,
                testing::ContainsRegex("sheet S with its 65 columns.*about 70 private columns"));
}

TEST(Partition, gives_one_contract_for_all_sheets_in_protocol_version_4) {
    const auto contracts =
        partition_audited(make_wide_sheets(std::vector<int>(17, 6)), true, true).value();
    ASSERT_EQ(contracts.size(), 1U);
    EXPECT_EQ(contracts[0].sheets.size(), 17U);
}

TEST(Partition, gives_a_register_with_a_table_of_64_columns_that_works_as_one) {
    const auto named = make_wide_sheets({63, 2});
    const auto contracts = partition_audited(named).value();
    ASSERT_EQ(contracts.size(), 2U);
    EXPECT_EQ(lang::compile(contracts[0].source, 4).value().file.generation, 4);
    const test_node::TestNode node{{.source = contracts[0].source,
                                    .users = {{"alice", {"clerk", "reads_site_0", "reads_site_1"}}},
                                    .protocol_version = 3}};
    const auto& founder = node.user("founder");
    const auto& alice = node.user("alice");
    founder.register_source(contracts[1].source);
    alice.import_table("site_0", make_workbook({named[0]}));
    alice.import_table("site_1", make_workbook({named[1]}));
    founder.change_register("survey_part_2",
                            {{"site_1", AddColumn{.label = "Room", .default_value = "Hall"}}});
    EXPECT_THAT(alice.export_table("site_0"), HasSubstr("value 62"));
    EXPECT_THAT(alice.export_table("site_1"), HasSubstr("Hall"));
    EXPECT_NO_THROW(founder.make_statement({{"site_0", "site_1"}}, node.path_of("statement.zip")));

    std::set<std::string> roles;
    while (roles.size() < 15) roles.insert(fmt::format("reads_site_{}", roles.size()));
    EXPECT_FALSE(client::find_role_excess(founder.node, {{alice.wallet(), roles}}));
    roles.insert("reviewer");
    EXPECT_THAT(
        client::find_role_excess(founder.node, {{alice.wallet(), roles}}).value().describe(),
        HasSubstr("would have 17 roles; the limit is 16."));
}

}  // namespace

}  // namespace design
