// SPDX-License-Identifier: Apache-2.0
#include "design/upgrading/template_upgrade.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <vector>

#include "client/changes/compared_contract.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "tables/remark.hpp"
#include "templates/catalog.hpp"

namespace design {

namespace {

using testing::HasSubstr;

std::string edit_earlier_faculty(const std::vector<std::string>& edits, std::size_t upgrade = 0) {
    std::string text{templates::find_built_in("faculty")->upgrades.at(upgrade).earlier_source};
    for (const auto& edit : edits) text = apply_edit(text, parse_edit(*base::parse_json(edit)));
    return text;
}

std::string refuse_upgrade(const std::string& source) {
    try {
        return upgrade_template(source);
    } catch (const tables::ImportError& error) {
        return error.remark().code + ": " + error.what();
    }
}

TEST(TemplateUpgrade, gives_the_new_template_to_an_unchanged_register) {
    const std::string next{templates::find_built_in("faculty")->sources.front().text};
    EXPECT_EQ(lang::with_version(upgrade_template(edit_earlier_faculty({})), 1),
              lang::with_version(next, 1));
    EXPECT_THAT(refuse_upgrade(next), testing::StartsWith("no_upgrade"));
}

TEST(TemplateUpgrade, keeps_what_was_added_in_the_page) {
    const auto present = edit_earlier_faculty(
        {R"({"verb":"add","collection":"students","label":"Phone","type":"string"})",
         R"({"verb":"add","collection":"courses","label":"Room","type":"string","public":true})",
         R"({"verb":"add","collection":"results","label":"Points","type":"int"})",
         R"({"verb":"compute","collection":"courses","label":"Hours","formula":"Credits * 30"})",
         R"({"verb":"add_view","collection":"courses","value":"All courses"})",
         R"({"verb":"add_collection","collection":"students","value":"Theses",
             "label":"Title"})",
         R"({"verb":"give_right","collection":"students","right":"read","roles":["dean"]})",
         R"({"verb":"give_right","collection":"results","right":"update","roles":["teacher"],
             "columns":["grade","feedback","points"]})"});
    const auto next = lang::with_version(upgrade_template(present), 9);
    for (const char* kept : {"phone?: private", "room?: string", "credits * 30", "All courses",
                             "collection theses", "read by dean;", "action begin_term",
                             "update grade, feedback, points by teacher if run.teacher"})
        EXPECT_THAT(next, HasSubstr(kept));
    const client::ComparedContract compared{{"", present, lang::compile(present).value()},
                                            {"", next, lang::compile(next).value()}};
    EXPECT_THAT(list_english(compared.difference.obstacles), testing::IsEmpty());
}

TEST(TemplateUpgrade, also_leads_from_the_version_with_terms) {
    const std::string next{templates::find_built_in("faculty")->sources.front().text};
    EXPECT_EQ(lang::with_version(upgrade_template(edit_earlier_faculty({}, 1)), 1),
              lang::with_version(next, 1));
    const auto merged = upgrade_template(edit_earlier_faculty(
        {R"({"verb":"add","collection":"course_runs","label":"Room",
             "type":"string","public":true})",
         R"({"verb":"give_right","collection":"students","right":"read","roles":["dean"]})"},
        1));
    for (const char* kept : {"room?: string", "read by dean;", "action take_back_term"})
        EXPECT_THAT(merged, HasSubstr(kept));
}

TEST(TemplateUpgrade, names_any_other_edit_and_stops) {
    auto source = edit_earlier_faculty({});
    source.replace(source.find("PASS = 4.0"), 10, "PASS = 3.0");
    EXPECT_THAT(refuse_upgrade(source),
                testing::AllOf(testing::StartsWith("template_edited"),
                               HasSubstr("+ const PASS = 3.0;"), HasSubstr("- const PASS = 4.0;")));
    EXPECT_THAT(refuse_upgrade(edit_earlier_faculty(
                    {R"({"verb":"take_right","collection":"results","right":"read",
                         "roles":["student"]})"})),
                HasSubstr("- read by student"));
    EXPECT_THAT(
        refuse_upgrade(
            edit_earlier_faculty({R"({"verb":"add","collection":"students","label":"Study status",
                         "type":"string"})"})),
        testing::AllOf(testing::StartsWith("template_conflict"), HasSubstr("study_status")));
}

}  // namespace

}  // namespace design
