// SPDX-License-Identifier: Apache-2.0
// The templates leave room for changes in the designer, and for large votes.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <tuple>
#include <vector>

#include "client/changes/compared_contract.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "templates/catalog.hpp"
#include "workbench/testing.hpp"

namespace design {

namespace {

using base::Json;

client::Source compile_faculty(const std::vector<Edit>& edits = {}) {
    std::string text{templates::find_built_in("faculty")->sources.front().text};
    if (!edits.empty()) text = edit_source(text, edits);
    const auto compiled = lang::compile(text);
    EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], text, "faculty");
    return {"", text, compiled.value()};
}

TEST(Faculty, an_admin_can_add_columns) {
    std::vector<Edit> edits;
    for (int i = 0; i < 3; ++i)
        for (const char* table : {"students", "courses", "results"})
            edits.push_back(
                parse_edit(Json::object({{"verb", "add"},
                                         {"collection", table},
                                         {"label", fmt::format("Remark {}", i)},
                                         {"type", "string"},
                                         {"public", table == std::string{"courses"}}})));
    // Handwritten actions store the records of these tables, and know nothing of a default.
    for (const auto& [table, type, value] : {std::tuple{"students", "decimal", "1.5"},
                                             {"results", "time", "2027-03-01T09:00:00Z"},
                                             {"votes", "string", "Hall"}})
        edits.push_back(parse_edit(Json::object({{"verb", "add"},
                                                 {"collection", table},
                                                 {"label", "Extra"},
                                                 {"type", type},
                                                 {"public", true},
                                                 {"value", value}})));
    const auto next = compile_faculty(edits);
    EXPECT_TRUE(client::ComparedContract(compile_faculty(), next).difference.obstacles.empty());
    EXPECT_EQ(client::run_tests(next).failed, 0U);
}

TEST(Faculty, its_form_and_its_list_stay_on_after_new_columns) {
    std::vector<Edit> edits{
        {"students", SetForm{"Apply", {"name"}}},
        {"results", AddView{.name = "Enrolled", .published = {"student.name", "course.name"}}}};
    const auto seen = compile_faculty(edits);
    const auto count_ended = [&] {
        const client::ComparedContract compared{seen, compile_faculty(edits)};
        return std::ranges::count_if(compared.difference.sentences, [](const auto& sentence) {
            return sentence.text.starts_with("This version switches");
        });
    };
    for (const char* table : {"students", "courses", "results"})
        edits.push_back(parse_edit(Json::object({{"verb", "add"},
                                                 {"collection", table},
                                                 {"label", "Remark"},
                                                 {"type", "string"},
                                                 {"public", true}})));
    EXPECT_EQ(count_ended(), 0);
    edits.push_back({"students", SetRight{"update", {"teacher"}, {"name"}}});
    EXPECT_EQ(count_ended(), 2);
}

TEST(Membership, its_frozen_rolls_leave_the_designer_free_to_change_a_type) {
    const auto edit = parse_edit(Json::object({{"verb", "convert"},
                                               {"collection", "members"},
                                               {"member", "email"},
                                               {"label", "Old"},
                                               {"characters", 100}}));
    const std::string source{templates::find_built_in("membership")->sources.front().text};
    EXPECT_TRUE(lang::compile(edit_source(source, {&edit, 1})));
}

TEST(Faculty, five_hundred_voters_elect_one_of_twenty_candidates) {
    constexpr int kVoters = 500;
    const auto source = compile_faculty();
    const auto functions = workbench::make_functions(source.contract);
    workbench::Session session{source.contract, functions};
    const auto call = [&](const char* action, const Json& arguments, int wallet) {
        ASSERT_EQ(session.call({action, arguments, std::to_string(wallet), "", {"registrar"}})
                      .report.refusal,
                  "")
            << action;
    };
    for (int i = 0; i < kVoters; ++i) {
        const auto id = workbench::test_wallet_id(std::to_string(i));
        session.records.add_wallet(id);
        call("add_voter", Json::object({{"account", base::text(id)}}), 0);
    }
    Json::Array candidates;
    for (char letter = 'A'; candidates.size() < 20; ++letter)
        candidates.emplace_back(std::string(100, letter));
    call("open_vote",
         Json::object({{"candidates", candidates},
                       {"closes", "2027-03-01T12:00:00Z"},
                       {"majority", "simple"},
                       {"motion", std::string(2'000, 'm')},
                       {"quorum", kVoters},
                       {"subject", std::string(200, 's')}}),
         0);
    for (int i = 0; i < kVoters; ++i)
        call("cast_vote",
             Json::object({{"choice", fmt::format(R"(["1",{}])", std::max(i % 22, 1))}}), i);
    const auto vote = base::parse_json(session.records.get({"votes", "1"}).value()).value();
    ASSERT_EQ(*vote.find("state"), Json{"elected"});
    EXPECT_EQ(*vote.find("winner"), candidates.front());
    EXPECT_FALSE(workbench::find_broken_invariant(session));
}

}  // namespace

}  // namespace design
