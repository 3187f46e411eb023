// SPDX-License-Identifier: Apache-2.0
#include "design/rule_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "tables/remark.hpp"

namespace design {

namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kRuledSource = R"(contract c version 1;

collection proofs owned, keep history 5 years {
    key no: number;
    day: date;
    fee?: decimal(2);
    was: int;
    kind: string("a", "b") label "Sort";
    note?: private(owner) text;
    create, update by clerk, chief with reason;
    erase by officer;
}
labels "de" { proofs: "Nachweise"; }
)";

/// Each edit is about `proofs`.  The result must compile.
std::string edit_proofs(const std::vector<std::string>& written) {
    std::vector<Edit> edits;
    edits.reserve(written.size());
    for (const auto& members : written)
        edits.push_back(
            parse_edit(base::parse_json(R"({"collection":"proofs",)" + members + '}').value()));
    auto source = edit_source(kRuledSource, edits);
    const auto compiled = lang::compile(source);
    EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "edited");
    return source;
}

TEST(RuleEdits, add_a_view_that_follows_its_columns) {
    const std::string view = R"("verb":"add_view","value":"Due \"soon\"","attention":true,
        "where":[{"member":"day","op":"le","variable":"today","days":-30},
                 {"member":"fee","op":"ge","values":["-1.5"]},{"member":"fee","op":"not_empty"},
                 {"member":"kind","op":"in","values":["a","b"]},
                 {"member":"owner","op":"eq","variable":"organisation"}],
        "sort":"-day","group":"month:day","columns":["was","day","note"])";
    EXPECT_THAT(
        edit_proofs({view}),
        HasSubstr("}\n\n"
                  R"(view "Due \"soon\"" attention = proofs where day <= today - 30 days && )"
                  R"(fee >= -1.50 && exists(fee) && kind in ["a", "b"] && )"
                  "owner == organisation sort -day group month(day) show was, day, note;\n"));
    EXPECT_THAT(
        edit_proofs({view, R"("verb":"rename","member":"day","label":"Held")",
                     R"("verb":"remove","member":"was")", R"("verb":"remove","member":"note")"}),
        HasSubstr("sort -held group month(held) show held;"));
    EXPECT_THAT(edit_proofs({view, R"("verb":"remove_view","value":"Due \"soon\"")"}),
                Not(HasSubstr("view")));
}

TEST(RuleEdits, add_choices_checks_and_sign_offs) {
    const std::string check = R"("verb":"add_check","value":"Too dear",
        "where":[{"member":"fee","op":"le","other":"was"}])";
    const auto source =
        edit_proofs({R"("verb":"add_choice","member":"kind","choices":["b"," c\""])", check,
                     R"("verb":"add_sign_off","sign":{"meaning":"Day","locks":true})",
                     R"("verb":"add","label":"Seen","type":"time")"});
    for (const char* part :
         {R"(string("a", "b", "c\"") label)", R"(check fee <= was, "Too dear";)",
          R"(sign day_2 "Day" by reviewer, locks;)", "seen?: private(owner) time;"})
        EXPECT_THAT(source, HasSubstr(part));
    EXPECT_THAT(edit_proofs({check, R"("verb":"remove_check","value":"fee <= was")"}),
                Not(HasSubstr("check")));
}

TEST(RuleEdits, add_and_change_a_formula) {
    const std::string until =
        R"j("verb":"compute","label":"Valid to!","formula":"EDATE(Day,Was)")j";
    EXPECT_THAT(edit_proofs({until, R"("verb":"rename","member":"was","label":"Term")",
                             R"("verb":"compute","label":"Share","formula":"Fee/3","decimals":2)"}),
                HasSubstr("valid_to = day + term months label \"Valid to!\";\n"
                          "    derived share = fee / 3;"));
    EXPECT_THAT(edit_proofs({until, R"("verb":"rename","member":"valid_to","label":"End")",
                             R"("verb":"compute","member":"end","formula":"Day-7")"}),
                HasSubstr(R"(end = day - 7 days label "End" was valid_to;)"));
}

TEST(RuleEdits, add_a_collection_with_the_roles_of_another) {
    EXPECT_THAT(edit_proofs({R"("verb":"add_collection","value":"Rooms","label":"Door")"}),
                HasSubstr(R"(}

collection rooms owned, title "{no} {door}", keep history 5 years {
    key no: number label "No.";
    door: private(owner) string(1..200);
    create, update, delete by clerk, chief with reason;
    erase by officer with reason;
}
labels)"));
    EXPECT_THAT(edit_proofs({R"("verb":"add_collection","value":"Fee","label":"Fee")"}),
                HasSubstr("collection fee_2"));
}

TEST(RuleEdits, let_no_private_value_and_no_code_into_the_source) {
    for (const char* members :
         {R"("verb":"add_view","value":"V","where":[{"member":"note","op":"eq","values":["flu"]}])",
          R"("verb":"add_view","value":"V","where":[{"member":"was","op":"eq","values":["1;"]}])",
          R"("verb":"add_view","value":"V","where":[{"member":"day","op":"eq","variable":"x;"}])",
          R"("verb":"add_view","value":"V","sort":"day;")",
          R"("verb":"add_view","value":"V","group":"x:day")", R"("verb":"add_view","value":" ")",
          R"("verb":"add_check")",
          R"("verb":"add_check","where":[{"member":"was","op":"||","values":["1"]}])",
          R"("verb":"add_choice","member":"day","choices":["a"])",
          R"("verb":"add_sign_off","sign":{"meaning":"M","role":"a;"})",
          R"("verb":"add","label":"A","type":"number")",
          R"("verb":"compute","label":"A","formula":"Note+1")",
          R"("verb":"compute","label":"A","formula":"Was+1;")",
          R"("verb":"compute","member":"fee","formula":"Was+1")"})
        EXPECT_THROW(edit_proofs({members}), tables::ImportError) << members;
}

}  // namespace

}  // namespace design
