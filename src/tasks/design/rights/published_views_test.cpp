// SPDX-License-Identifier: Apache-2.0
// The designer publishes a view, the compiler checks it, and the approvers read about it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "registers/differences/offline_registry.hpp"
#include "registers/differences/published_difference.hpp"
#include "registers/parser/parser.hpp"

namespace design {

namespace {

using testing::HasSubstr;

constexpr const char* kPermitSource = R"(contract c version 1;
collection permits {
    key no: number;
    day: date;
    publish: bool;
    name?: private string(1..9);
    scan?: private file;
    who?: wallet;
    parent?: ref permits;
    derived later = parent.day + 3 days;
    create, update by clerk;
    sign checked "Checked" by chief;
}
view "Open" = permits where publish && day >= today - 3 days sort day;
)";

std::string edit_permits(const std::string& source, const std::string& members) {
    const std::vector edits{
        parse_edit(base::parse_json(R"({"collection":"permits",)" + members + '}').value())};
    return edit_source(source, edits);
}

std::string publish_permits(const std::string& source, const std::string& columns) {
    return edit_permits(source,
                        R"("verb":"publish_view","value":"Open","published":[)" + columns + ']');
}

base::Json compile_permits(const std::string& source) {
    return registers::make_contract_draft(lang::compile(source).value(), "").payload;
}

std::vector<std::string> compare_permits(const std::string& before, const std::string& after) {
    registers::ContractDifference result;
    describe_published_views(*registers::parse_register(compile_permits(before)),
                             *registers::parse_register(compile_permits(after)), result);
    return list_english(result.sentences);
}

TEST(PublishedColumns, follow_the_edits_of_the_designer) {
    auto source = publish_permits(kPermitSource, R"("publish","no")");
    EXPECT_THAT(source, HasSubstr("sort day publish publish, no;"));
    EXPECT_THAT(publish_permits(source, ""), HasSubstr("sort day;"));
    source = edit_permits(publish_permits(source, R"("name")"),
                          R"("verb":"rename","member":"name","label":"Holder")");
    EXPECT_THAT(source, HasSubstr("sort day publish holder;"));
    EXPECT_THAT(edit_permits(source, R"("verb":"remove","member":"holder")"),
                HasSubstr("sort day;"));
    EXPECT_THAT(edit_permits(source, R"("verb":"add_view","value":"All","published":["no"])"),
                HasSubstr(R"(view "All" = permits publish no;)"));
    EXPECT_ANY_THROW(publish_permits(source, R"("no;")"));
}

TEST(PublishedColumns, behind_a_reference_follow_the_edits_too) {
    const auto first = publish_permits(kPermitSource, R"("parent.name","parent.publish","name")");
    auto source = edit_permits(first, R"("verb":"rename","member":"name","label":"Holder")");
    source = edit_permits(source, R"("verb":"rename","member":"parent","label":"Main")");
    EXPECT_THAT(source, HasSubstr("publish main.holder, main.publish, holder;"));
    EXPECT_THAT(compare_permits(kPermitSource, first),
                testing::ElementsAre(HasSubstr("private columns name, parent.name")));
    EXPECT_THAT(compare_permits(first, source), testing::IsEmpty());
    EXPECT_THAT(edit_permits(source, R"("verb":"remove","member":"holder")"),
                HasSubstr("sort day publish main.publish;"));
    EXPECT_THAT(publish_permits(source, R"("no")"), HasSubstr("sort day publish no;"));
}

TEST(PublishedColumns, that_cannot_be_published_are_errors_that_say_why) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"publish checked", "not a single value"},
        {"publish who", "names a wallet"},
        {"publish later", "reads other records"},
        {"where later > today publish no", "reads other records"},
        {"where who == caller publish no", "cannot compare with `caller`"},
        {"publish parent.who", "names a wallet"},
        {"publish parent.later", "is derived"},
        {"publish day.no", "not a reference"},
        {"publish parent.parent.parent.no", "at most two references"},
        {"publish no, no", "twice"},
        {"publish nam", "no member"}};
    for (const auto& [clauses, words] : cases) {
        const auto compiled =
            lang::compile(kPermitSource + (R"(view "V" = permits )" + clauses + ';'));
        ASSERT_FALSE(compiled) << clauses;
        EXPECT_THAT(compiled.error()[0].message, HasSubstr(words));
    }
}

TEST(PublishedColumns, are_named_to_the_approvers) {
    using testing::ElementsAre;
    const auto source = publish_permits(kPermitSource, R"("no","name")");
    EXPECT_THAT(compare_permits(kPermitSource, source),
                ElementsAre("The view \"Open\" can be published: anybody, without signing in, can "
                            "then read no, name in the records of permits with `publish == true && "
                            "day >= today - 3 days`. A manager must switch it on for a node. This "
                            "publishes the private columns name of permits."));
    EXPECT_THAT(compare_permits(source, source), ElementsAre());
    EXPECT_THAT(compare_permits(source, publish_permits(source, R"("no")")),
                ElementsAre(HasSubstr("read no in")));
    EXPECT_THAT(compare_permits(source, kPermitSource), ElementsAre(HasSubstr("no longer")));
}

TEST(PublishedColumns, are_not_announced_again_after_a_plain_rename) {
    const auto source = publish_permits(kPermitSource, R"("day","name")");
    auto renamed = edit_permits(source, R"("verb":"rename","member":"name","label":"Holder")");
    renamed = edit_permits(renamed, R"("verb":"rename","member":"day","label":"Issued")");
    EXPECT_THAT(compare_permits(source, renamed), testing::IsEmpty());

    const std::string former = "was name";
    renamed.insert(renamed.find(former) + former.size(), ", diagnosis");
    EXPECT_THAT(compare_permits(source, renamed),
                testing::Contains(HasSubstr("private columns holder")));
}

TEST(PublishedColumns, that_no_compiler_has_written_do_not_count) {
    auto payload = compile_permits(kPermitSource);
    const auto count = [&](const std::string& members) {
        const auto text = R"({"views":[{"collection":"permits","name":"V",)" + members + "}]}";
        payload.set("description", base::parse_json(text).value());
        return registers::parse_register(payload)->published_views.size();
    };
    EXPECT_EQ(count(R"("published":["no","scan"],"where":[])"), 1);
    for (const char* members :
         {R"("published":["no"],"where":1)", R"("published":true,"where":[])",
          R"("published":["later"],"where":[])", R"("published":["checked"],"where":[])",
          R"("published":["checked.at"],"where":[])",
          R"("published":["no"],"where":[{"member":"who","op":"eq","variable":"caller"}])"})
        EXPECT_EQ(count(members), 0) << members;
}

}  // namespace

}  // namespace design
