// SPDX-License-Identifier: Apache-2.0
#include "devnet/demo/actions.hpp"

#include <utility>

namespace devnet {

using base::Json;

namespace {

Json make_action(const char* action, const char* member, Json argument) {
    return Json::object({{"action", action}, {member, std::move(argument)}});
}

}  // namespace

Json student_action() {
    return make_action(
        "register_student", "student",
        Json::object({{"department", "Computer Science"}, {"id", "S001"}, {"name", "John Doe"}}));
}

Json second_student_action() {
    return make_action("register_student", "student",
                       Json::object({{"born", "2004-05-17"},
                                     {"department", "Physics"},
                                     {"id", "S002"},
                                     {"name", "Jane Roe"}}));
}

Json erase_second_student_action() {
    return Json::object(
        {{"action", "erase_student"}, {"erased", Json::Array{"born", "name"}}, {"id", "S002"}});
}

Json course_action() {
    return make_action("add_course", "course",
                       Json::object({{"department", "Computer Science"},
                                     {"id", "C001"},
                                     {"name", "Blockchain Technology"}}));
}

Json vote_action() {
    return make_action(
        "vote_proposal", "proposal",
        Json::object({{"description", "Increase Research Funding"}, {"id", "P001"}}));
}

Json nft_action() {
    auto metadata = Json::object({{"artist", "Alice"},
                                  {"creation_date", "2024-11-23"},
                                  {"description", "A rare piece of digital art."}});
    return make_action(
        "generate_nft", "nft",
        Json::object({{"id", "NFT001"}, {"metadata", std::move(metadata)}, {"name", "RareArt"}}));
}

Json add_voter_action(const std::string& wallet) {
    return make_action("add_voter", "account", wallet);
}

Json open_motion_action(const std::string& deadline) {
    return Json::object({{"action", "open_vote"},
                         {"closes", deadline},
                         {"majority", "two thirds"},
                         {"quorum", 2},
                         {"subject", "Open the library on Sundays"}});
}

Json ballot_action(bool is_for) {
    return make_action("cast_vote", "choice", is_for ? R"(["1",1])" : R"(["1",2])");
}

}  // namespace devnet
