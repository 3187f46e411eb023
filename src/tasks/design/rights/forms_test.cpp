// SPDX-License-Identifier: Apache-2.0
// The designer declares a form, the compiler checks it, and the approvers read about it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "registers/differences/form_difference.hpp"
#include "registers/differences/offline_registry.hpp"
#include "registers/parser/parser.hpp"

namespace design {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* kStallSource = R"(contract c version 1;
collection markets { key town: string(1..9); create by clerk; }
collection stalls owned {
    key no: number;
    form?: private string(1..9);
    ask: int;
    introduction?: string(1..9);
    twice = ask * 2;
    state: string("new", "open") initial "new";
    stage: string("a", "b");
    step stage from "a" to "b" by clerk;
    scan?: private file;
    who?: wallet;
    market?: ref markets;
    derived thrice = ask * 3;
    create, update by clerk;
}
view "All" = stalls;
)";
constexpr const char* kStallForm = R"(form "Büro" = stalls ask form, introduction introduction "Hi";
labels "de" { "Büro": "Antrag", "Hallo"; }
)";

class DeclaredForm : public testing::Test {
  protected:
    void edit(const std::string& members) {
        const auto json = base::parse_json(R"({"collection":"stalls",)" + members + '}');
        before_ =
            std::exchange(source_, edit_source(source_, std::vector{parse_edit(json.value())}));
    }

    static registers::ContractDraft compile(const std::string& source) {
        return registers::make_contract_draft(lang::compile(source).value(), "");
    }

    [[nodiscard]] std::vector<std::string> list_sentences() const {
        registers::ContractDifference result;
        describe_form_changes(*compile(before_).parsed, *compile(source_).parsed, result);
        return list_english(result.sentences);
    }

    std::string before_ = kStallSource;
    std::string source_ = before_ + kStallForm;
};

TEST_F(DeclaredForm, changes_only_the_description) {
    const auto draft = compile(source_);
    EXPECT_EQ(draft.functions, compile(before_).functions);
    const auto german = [](const char* text) {
        registers::Labels labels;
        labels.by_language["de"] = text;
        return labels;
    };
    const registers::Form form{"stalls", "Büro", {"form", "introduction"}, "Hi",
                               "",       "",     german("Antrag"),         german("Hallo")};
    EXPECT_THAT(draft.parsed->forms, ElementsAre(form));
    std::vector<std::string> askable;
    for (const auto& column : draft.parsed->table("stalls").columns)
        if (column.is_askable) askable.push_back(column.name);
    EXPECT_THAT(askable, ElementsAre("form", "ask", "introduction", "scan"));
}

TEST_F(DeclaredForm, is_added_changed_and_removed_with_sentences_for_the_approvers) {
    edit(R"("verb":"add_form","value":"B","columns":["ask"],"introduction":"a\n\"b\";")");
    EXPECT_THAT(list_sentences(),
                ElementsAre(HasSubstr("can send ask for stalls"), HasSubstr(R"("a\n\"b\";")")));
    edit(R"("verb":"change_form","value":"Büro","columns":["ask"],"introduction":"Hi")");
    EXPECT_THAT(list_sentences(), ElementsAre(HasSubstr("now asks for ask of stalls")));
    EXPECT_THAT(source_, HasSubstr("Hallo"));
    edit(R"("verb":"change_form","value":"Büro","columns":["ask"])");
    EXPECT_THAT(list_sentences(), ElementsAre(HasSubstr("no longer has an introduction")));
    EXPECT_THAT(source_, HasSubstr(R"("Antrag";)"));
    edit(R"("verb":"remove_form","value":"Büro")");
    EXPECT_THAT(list_sentences(), ElementsAre(HasSubstr("is removed")));
    for (const char* wrong :
         {R"("verb":"add_form","value":"All","columns":["ask"])",
          R"("verb":"add_view","value":"B")", R"("verb":"add_form","value":"C")",
          R"("verb":"change_form","value":"All","columns":["ask"])"})
        EXPECT_ANY_THROW(edit(wrong)) << wrong;
}

TEST_F(DeclaredForm, follows_its_columns_and_ends_with_the_last_one) {
    edit(R"("verb":"rename","member":"form","label":"Shape")");
    EXPECT_THAT(list_sentences(), IsEmpty());
    edit(R"("verb":"convert","member":"introduction","label":"Introduction","type":"int")");
    EXPECT_THAT(source_, HasSubstr(R"(ask shape, introduction_2 introduction "Hi";)"));
    edit(R"("verb":"remove","member":"introduction")");
    edit(R"("verb":"remove","member":"introduction_2")");
    edit(R"("verb":"remove","member":"shape")");
    EXPECT_THAT(list_sentences(), ElementsAre(HasSubstr("is removed")));
}

TEST_F(DeclaredForm, is_retired_with_its_table) {
    edit(R"("verb":"close_collection")");
    edit(R"("verb":"remove_collection")");
    EXPECT_THAT(list_sentences(), ElementsAre(HasSubstr("is removed")));
}

TEST_F(DeclaredForm, with_a_mistake_is_an_error_that_says_why) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {R"("F" = stalls ask market)", "refers to another record"},
        {R"("F" = stalls ask thrice)", "not a stored column"},
        {R"("F" = stalls ask ask, ask)", "twice"},
        {R"("F" = stall ask ask)", "that this contract declares"},
        {R"("All" = stalls ask ask)", "a name of its own"},
        {R"(".." = stalls ask ask)", "address"},
        {R"("F" = stalls ask ask introduction ")" + std::string(2'001, 'x') + '"', "2,000"}};
    for (const auto& [rest, words] : cases) {
        const auto compiled = lang::compile(kStallSource + ("form " + rest + ';'));
        ASSERT_FALSE(compiled) << rest;
        EXPECT_THAT(compiled.error()[0].message, HasSubstr(words));
    }
}

TEST_F(DeclaredForm, that_no_compiler_has_written_does_not_count) {
    auto payload = compile(source_).payload;
    const auto count = [&](const std::string& members) {
        const auto text =
            R"({"views":[{"name":"V"}],"forms":[1,{"collection":"stalls",)" + members + "}]}";
        payload.set("description", base::parse_json(text).value());
        return registers::parse_register(payload)->forms.size();
    };
    EXPECT_EQ(count(R"("name":"F","columns":["ask"])"), 1);
    for (const char* members :
         {R"("name":"V","columns":["ask"])", R"("columns":["ask"])", R"("name":"F","columns":true)",
          R"("name":"F","columns":["who"])", R"("name":"F","columns":["ask","ask"])"})
        EXPECT_EQ(count(members), 0) << members;
}

}  // namespace

}  // namespace design
