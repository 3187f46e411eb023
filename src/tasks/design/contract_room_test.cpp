// SPDX-License-Identifier: Apache-2.0
// These tests also hold the figures of docs/LIMITS.md true.
#include "design/contract_room.hpp"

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

Proposal propose_audited(const NamedTables& named) {
    const Choices choices{.title = "Survey",
                          .audit = {.needs_reasons = true, .sign_off = SignOffChoices{"Checked"}}};
    const auto surveys = survey_file(make_workbook(named), choices, [] {});
    auto proposal = propose(surveys, choices);
    fit_into_contract(surveys, proposal, choices, [] {});
    return proposal;
}

TEST(ContractRoom, gives_twelve_sheets_of_25_columns_one_contract_with_room_for_changes) {
    const auto proposal = propose_audited(make_wide_sheets(std::vector(12, 25)));
    ASSERT_EQ(proposal.order.size(), 12U);
    std::vector<Edit> edits;
    while (edits.size() < 15)
        edits.push_back({"site_11", AddColumn{fmt::format("Further value ({})", edits.size()),
                                              {.is_private = true}}});
    edits.push_back({"site_10", ConvertColumn{"measured_value_0",
                                              "Old",
                                              {.kind = Kind::date, .is_private = true},
                                              "It needs a value"}});
    const auto changed = lang::compile(edit_source(proposal.source, edits));
    ASSERT_TRUE(changed) << changed.error().front().message;
    EXPECT_THAT(base::write_json(changed->description),
                HasSubstr(R"("register":{"name":"survey","tables":["site_0","site_1","site_2",)"));
}

TEST(ContractRoom, gives_seventeen_sheets_one_contract) {
    const auto proposal = propose_audited(make_wide_sheets(std::vector<int>(17, 6)));
    EXPECT_EQ(proposal.order.size(), 17U);
    EXPECT_THAT(proposal.source, HasSubstr("collection site_16 "));
}

TEST(ContractRoom, names_the_limit_and_gives_no_source_that_is_too_large) {
    const NamedTables named = make_wide_sheets({70});
    Choices choices{.title = "Survey"};
    choices.other_sheets.columns[0].is_key = true;
    const auto surveys = survey_file(make_workbook(named), choices, [] {});
    auto proposal = propose(surveys, choices);
    fit_into_contract(surveys, proposal, choices, [] {});
    EXPECT_EQ(proposal.source, "");
    EXPECT_EQ(proposal.obstacle.value().code, "register_too_large");
    EXPECT_THAT(proposal.obstacle.value().message, HasSubstr("64"));
}

TEST(ContractRoom, gives_a_register_with_a_table_of_64_columns_that_works) {
    const auto named = make_wide_sheets({63, 2});
    const test_node::TestNode node{
        {.source = propose_audited(named).source,
         .users = {{"alice", {"clerk", "reads_site_0", "reads_site_1"}}}}};
    const auto& founder = node.user("founder");
    const auto& alice = node.user("alice");
    alice.import_table("site_0", make_workbook({named[0]}));
    alice.import_table("site_1", make_workbook({named[1]}));
    founder.change_register("survey",
                            {{"site_1", AddColumn{.label = "Room", .default_value = "Hall"}}});
    EXPECT_THAT(alice.export_table("site_0"), HasSubstr("value 62"));
    EXPECT_THAT(alice.export_table("site_1"), HasSubstr("Hall"));
    EXPECT_NO_THROW(founder.make_statement({{"site_0", "site_1"}}, node.path_of("statement.zip")));
}

TEST(ContractRoom, counts_the_roles_of_a_wallet_against_the_limit_of_its_network) {
    const test_node::TestNode node{{.users = {{"alice", {"clerk"}}}, .protocol_version = 3}};
    const auto& founder = node.user("founder");
    const auto& alice = node.user("alice");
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
