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

/// The registrar is the wallet 0.
struct LargeFaculty : testing::Test {
    void call(const char* action, const Json& arguments, int wallet = 0) {
        ASSERT_EQ(
            session.call({action, arguments, std::to_string(wallet), "", {"registrar", "teller"}})
                .report.refusal,
            "")
            << action;
    }
    [[nodiscard]] Json read(const contract::RecordKey& key, const char* column) const {
        return *base::parse_json(session.records.get(key).value())->find(column);
    }

    /// The first of twenty candidates has a name of the letter A.
    void open_election(int voters, const char* kind) {
        for (int i = 0; i < voters; ++i) {
            const auto id = workbench::test_wallet_id(std::to_string(i));
            session.records.add_wallet(id);
            call("add_voter", Json::object({{"account", base::text(id)}}));
        }
        Json::Array candidates;
        for (char letter = 'A'; candidates.size() < 20; ++letter)
            candidates.emplace_back(std::string(100, letter));
        call("open_vote", Json::object({{"ballot_kind", kind},
                                        {"candidates", candidates},
                                        {"closes", "2027-03-01T12:00:00Z"},
                                        {"majority", "simple"},
                                        {"motion", std::string(2'000, 'm')},
                                        {"quorum", voters},
                                        {"subject", std::string(200, 's')}}));
    }

    client::Source source = compile_faculty();
    workbench::Functions functions = workbench::make_functions(source.contract);
    workbench::Session session{source.contract, functions};
};

TEST_F(LargeFaculty, five_hundred_voters_elect_one_of_twenty_candidates) {
    constexpr int kVoters = 500;
    open_election(kVoters, "fixed");
    for (int i = 0; i < kVoters; ++i)
        call("cast_vote",
             Json::object({{"choice", fmt::format(R"(["1",{}])", std::max(i % 22, 1))}}), i);
    ASSERT_EQ(read({"votes", "1"}, "state"), Json{"elected"});
    EXPECT_EQ(read({"votes", "1"}, "winner"), Json{std::string(100, 'A')});
    EXPECT_FALSE(workbench::find_broken_invariant(session));
}

TEST_F(LargeFaculty, the_gas_suffices_to_count_and_erase_confidential_choices) {
    constexpr int kVoters = 63;
    open_election(kVoters, "confidential");
    for (int i = 0; i < kVoters; ++i)
        call("cast_confidential_vote", Json::object({{"vote", "1"}, {"choice", "A"}}), i);
    const auto count =
        Json::object({{"vote", "1"}, {"counts", Json::Array(21, Json{3})}, {"spoiled", 0}});
    for (const int teller : {1, 2}) call("sign_count", count, teller);
    for (int i = 0; i < 2; ++i) call("erase_choices", Json::object({{"vote", "1"}}));
    EXPECT_EQ(read({"votes", "1"}, "choices_to_erase"), Json{0});
}

TEST_F(LargeFaculty, the_gas_suffices_for_a_full_waiting_list) {
    const auto course = std::string(32, 'c');
    const auto run = fmt::format(R"(["{}","1"])", course);
    call("add_course", Json::object({{"course", Json::object({{"id", course},
                                                              {"name", std::string(200, 'n')},
                                                              {"department", std::string(200, 'd')},
                                                              {"capacity", 1}})}}));
    call("begin_term", Json::object({{"name", "Winter"}}));
    for (int i = 0; i <= 100; ++i) {
        const auto id = fmt::format("{:032}", i);
        call("register_student",
             Json::object(
                 {{"student", Json::object({{"id", id}, {"name", "N"}, {"department", "D"}})}}));
        call(i == 0 ? "enrol_student" : "join_waiting_list",
             Json::object({{"course", course}, {"student", id}}));
    }
    auto record = base::parse_json(session.records.get({"course_runs", run}).value()).value();
    call("update_course_run",
         Json::object(
             {{"revision", *record.find("revision")},
              {"record",
               Json::object(
                   {{"course", course}, {"study_term", "1"}, {"credits", 5}, {"capacity", 50}})}}));
    call("cancel_enrolment",
         Json::object({{"result", fmt::format(R"(["{}","{:032}",1])", course, 0)}}));
    call("fill_seats", Json::object({{"run", run}}));
    EXPECT_EQ(read({"course_runs", run}, "taken"), Json{12});
    EXPECT_FALSE(workbench::find_broken_invariant(session));
}

}  // namespace

}  // namespace design
