// SPDX-License-Identifier: Apache-2.0
#include "design/rights/right_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "tables/remark.hpp"
#include "test_node/usual_register.hpp"

namespace design {

namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kDividedSource = R"(contract c version 1;
collection people keep history {
    key id: string(1..9);
    status: string("applied", "granted", "suspended");
    name: private string(1..60);
    fee?: private int was price;
    district: private string("North", "South");
    // The front office.
    create, update, delete by clerk, chief with reason;
    erase by officer;
    update price by cashier;
    step status from "applied", "suspended" to "granted" by officer label "Grant";
    create with any status by importer;
    read fee by cashier;
    read name, district by inspector if district == "North";
}
labels "de" { people: "Leute"; "Grant": "Erteilen"; }
)";

/// Returns the source, which must compile, or the code of the refusal.
std::string edit_rights(const std::vector<std::string>& written,
                        std::string source = kDividedSource) {
    try {
        for (const auto& members : written)
            source = apply_edit(
                source,
                parse_edit(base::parse_json(R"({"collection":"people",)" + members + '}').value()));
    } catch (const tables::ImportError& error) {
        return error.remark().code;
    }
    const auto compiled = lang::compile(source);
    EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "edited");
    return source;
}

TEST(RightEdits, give_the_usual_register_rights_and_steps_of_a_private_column) {
    const auto source = edit_rights(
        {R"("verb":"give_right","right":"update","roles":["cashier"],"columns":["fee","tariff"])",
         R"("verb":"give_right","right":"read","roles":["trainee"],"columns":["tariff"])",
         R"("verb":"give_right","right":"read","roles":["inspector"],
            "where":[{"member":"town","op":"eq","values":["Kiel"]}])",
         R"("verb":"convert","member":"tariff","type":"choice","public":true,"label":"Old")",
         R"("verb":"remove","member":"tariff")",
         R"("verb":"set_step","member":"tariff_2","from":"reduced","to":"full",
            "roles":["officer"],"reason":true,"label":"End \"it\"")",
         R"("verb":"set_first_state","member":"tariff_2","value":"reduced")",
         R"("verb":"give_right","right":"create_any","roles":["clerk"],"columns":["tariff_2"])"},
        test_node::kUsualSource);
    EXPECT_THAT(source, HasSubstr(R"(tariff_2?: string("reduced", "full") label "Tariff";)"));
    EXPECT_THAT(source, HasSubstr(R"(
    create, update, delete by clerk;
    update fee by cashier;
    erase by officer;
    read by inspector if town == "Kiel";
    step tariff_2 from "reduced" to "full" by officer with reason label "End \"it\"";
    create with any tariff_2 by clerk;
)"));
    EXPECT_THAT(source, Not(HasSubstr("trainee")));
}

TEST(RightEdits, change_one_role_and_keep_the_others_and_the_reasons) {
    EXPECT_THAT(
        edit_rights({R"("verb":"give_right","right":"update","roles":["clerk"],"columns":["name"])",
                     R"("verb":"take_right","right":"delete","roles":["clerk"])",
                     R"("verb":"take_right","right":"create","roles":["importer"])",
                     R"("verb":"take_right","right":"read","roles":["cashier"])"}),
        AllOf(HasSubstr(R"(// The front office.
    create by clerk, chief;
    delete by chief with reason;
    update by chief with reason;
    update name by clerk with reason;
)"),
              Not(HasSubstr("with any")), Not(HasSubstr("read fee"))));
}

TEST(RightEdits, change_and_remove_steps) {
    const std::string step = R"("member":"status","to":"granted",)";
    EXPECT_THAT(edit_rights({step + R"("verb":"set_step","from":"suspended","roles":["chief"])"}),
                HasSubstr(R"(from "applied" to "granted" by officer label "Grant";
    step status from "suspended" to "granted" by chief;)"));
    EXPECT_THAT(edit_rights({step + R"("verb":"remove_step","from":"suspended")",
                             step + R"("verb":"remove_step","from":"applied")"}),
                AllOf(HasSubstr("create by clerk, chief, importer;"), Not(HasSubstr("Grant"))));
}

TEST(RightEdits, keep_the_changes_of_each_role_to_its_own_records) {
    const std::string give = R"("verb":"give_right","right":)";
    const std::string step = R"("verb":"set_step","member":"status",)";
    const std::string lift = R"("verb":"take_right","right":"limit","roles":["north"])";
    const auto limited = edit_rights(
        {give + R"("read","roles":["north"],"where":[{"member":"area","op":"eq","values":["N"]}])",
         give + R"("limit","roles":["north"])", R"("verb":"rename","member":"area","label":"Zone")",
         give + R"("update","roles":["south"],"columns":["name"])",
         step + R"("from":"a","to":"b","roles":["north","chief","south"])",
         step + R"("from":"b","to":"a","roles":["north","south"])"},
        R"(contract c version 1;
collection people {
    key id: string(1..9);
    status: string("a", "b");
    area?: string("N", "S");
    name: private text;
    create, update by north;
    step status from "a" to "b" by north, chief;
})");
    EXPECT_THAT(limited, AllOf(HasSubstr(R"(update by north if zone == "N";)"),
                               HasSubstr("update name by south;"),
                               HasSubstr(R"(to "b" by north if zone == "N";)"),
                               HasSubstr(R"(to "b" by chief, south;)"),
                               HasSubstr(R"(to "a" by north if zone == "N";)"),
                               HasSubstr(R"(to "a" by south;)")));
    EXPECT_THAT(
        edit_rights({lift, give + R"("update","roles":["north"],"columns":["name"])"}, limited),
        AllOf(HasSubstr("update name by south, north;"),
              HasSubstr(R"(to "b" by chief, south, north;)")));
    EXPECT_EQ(edit_rights({lift, lift}, limited), "no_right");
}

TEST(RightEdits, do_not_let_erasing_follow_another_right) {
    const std::string plain = "contract c version 1; collection people { key id: string(1..9); "
                              "name: private text; create; update, delete by clerk; }";
    EXPECT_THAT(edit_rights({R"("verb":"give_right","right":"delete","roles":["aide"])"}, plain),
                AllOf(HasSubstr("delete by clerk, aide;"), HasSubstr("erase by clerk;")));
    const std::string give = R"("verb":"give_right","right":"create","roles":["aide"])";
    EXPECT_EQ(edit_rights({give}, plain), "right_of_everyone");
    EXPECT_THAT(edit_rights({R"("verb":"take_right","right":"create")", give}, plain),
                HasSubstr("create by aide;"));
}

TEST(RightEdits, keep_formulas_computable_when_nobody_changes_all_columns) {
    EXPECT_THAT(
        edit_rights({R"("verb":"give_right","right":"update","roles":["clerk"],"columns":["a"])"},
                    "contract c version 1; collection people { key id: string(1..9); a: int; "
                    "b = a * 2; create, update by clerk; }"),
        HasSubstr("create by clerk; update a by clerk; recompute by clerk;"));
}

TEST(RightEdits, follow_their_columns_and_never_become_wider) {
    EXPECT_THAT(edit_rights({R"("verb":"rename","member":"district","label":"Area")",
                             R"("verb":"rename","member":"status","label":"Stage")",
                             R"("verb":"remove","member":"fee")"}),
                AllOf(HasSubstr(R"(read name, area by inspector if area == "North";)"),
                      HasSubstr(R"(step stage from "applied", "suspended" to)"),
                      HasSubstr("with any stage"), Not(HasSubstr("cashier"))));
    const std::string convert = R"("verb":"convert","label":"Old","value":"Needed",)";
    EXPECT_THAT(edit_rights({convert + R"("member":"fee","type":"decimal")"}),
                AllOf(HasSubstr("update fee_2 by cashier;"), HasSubstr("read fee_2 by cashier;")));
    EXPECT_THAT(edit_rights({convert + R"("member":"district","type":"choice","public":true)"}),
                HasSubstr(R"(read name by inspector if district_2 == "North";)"));
}

TEST(RightEdits, refuse_what_cannot_hold) {
    const std::string give = R"("verb":"give_right","right":)";
    const std::string step = R"("verb":"set_step","roles":["a"],"member":)";
    for (const auto& [members, code] : std::vector<std::pair<std::string, std::string>>{
             {R"("verb":"remove","member":"district")", "decides_reading"},
             {R"("verb":"remove","member":"status")", "has_steps"},
             {R"("verb":"convert","member":"status","type":"choice","label":"Old")", "has_steps"},
             {R"("verb":"retire_choice","member":"status","value":"granted")", "choice_of_step"},
             {R"("verb":"retire_choice","member":"status","value":"applied")", "choice_of_step"},
             {R"("verb":"take_right","right":"erase","roles":["officer"])", "last_eraser"},
             {R"("verb":"take_right","right":"read","roles":["officer"])", "no_right"},
             {R"("verb":"remove_step","member":"status","from":"a","to":"b")", "no_step"},
             {give + R"("read","roles":["admin"])", "reserved_role"},
             {give + R"("read","roles":["a; }"])", "bad_role"},
             {give + R"("read","roles":["a"],"columns":["a; }"])", "no_member"},
             {give + R"("update")", "no_role"},
             {give + R"("update","roles":["a"],"columns":["status"])", "has_steps"},
             {give + R"("delete","roles":["a"],"columns":["fee"])", "bad_right"},
             {give + R"("limit","roles":["inspector"])", "private_limit"},
             {give + R"("limit","roles":["cashier"])", "bad_limit"},
             {give + R"("sign","roles":["a"])", "bad_right"},
             {step + R"("district","from":"North","to":"South")", "private_steps"},
             {step + R"("status","from":"applied","to":"applied")", "bad_step"},
             {step + R"("status","from":"applied","to":"lost")", "no_choice"}})
        EXPECT_EQ(edit_rights({members}), code) << members;
}

}  // namespace

}  // namespace design
