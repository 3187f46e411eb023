// SPDX-License-Identifier: Apache-2.0
// Private choices, their edits, and views of private columns, in the usual register.
#include "design/choice_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <exception>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "registers/parser/parser.hpp"
#include "tables/remark.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using testing::HasSubstr;

constexpr const char* kRetireFull = R"("verb":"retire_choice","member":"tariff","value":"full")";
constexpr const char* kRenameFull =
    R"("verb":"rename_choice","member":"tariff","value":"full","label":"Adult")";

std::vector<Edit> parse_people_edits(const std::vector<std::string>& written) {
    std::vector<Edit> edits;
    edits.reserve(written.size());
    for (const auto& members : written)
        edits.push_back(
            parse_edit(base::parse_json(R"({"collection":"people",)" + members + '}').value()));
    return edits;
}

/// Returns the source, or the code of the refusal.
std::string edit_people(const std::vector<std::string>& written) {
    try {
        return edit_source(test_node::kUsualSource, parse_people_edits(written));
    } catch (const tables::ImportError& error) {
        return error.remark().code;
    }
}

std::string write_people_view(const std::string& name, const std::string& conditions) {
    return R"("verb":"add_view","attention":true,"value":")" + name + R"(","where":[)" +
           conditions + ']';
}

TEST(ChoiceEdits, keep_the_stored_text_and_one_meaning_for_each_name) {
    EXPECT_THAT(edit_people({kRetireFull, kRetireFull}),
                HasSubstr(R"(("full", "reduced") retired "full";)"));
    EXPECT_THAT(
        edit_people({kRenameFull, kRetireFull,
                     R"("verb":"add_choice","member":"tariff","choices":["Adult","free"])"}),
        HasSubstr(R"(private string("full", "reduced", "free");)"));
    const std::string rename = R"("verb":"rename_choice","member":"tariff","value":"reduced",)";
    EXPECT_THAT(
        edit_people({kRenameFull, rename + R"("label":"Kid")", rename + R"("label":"Child")"}),
        HasSubstr("\"Adult\";\n    people.tariff.\"reduced\": \"Child\";\n}"));
    EXPECT_EQ(edit_people({kRenameFull, rename + R"("label":"Adult")"}), "choice_taken");
    EXPECT_EQ(edit_people({kRenameFull, rename + R"("label":"full")"}), "choice_taken");
    const std::string retire = R"("verb":"retire_choice","member":"tariff","value":)";
    EXPECT_EQ(edit_people({kRetireFull, retire + R"("reduced")"}), "last_choice");
    EXPECT_EQ(edit_people({retire + R"("flul")"}), "no_choice");
}

TEST(ChoiceEdits, the_compiler_checks_retired_choices) {
    const auto compiles = [](const std::string& member) {
        return lang::compile("contract c version 1; collection things { key id: int; kind: " +
                             member + "; create by admin; }")
            .has_value();
    };
    EXPECT_TRUE(compiles(R"(string("a", "b") default "b" retired "a")"));
    for (const char* member :
         {R"(string("a", "b") retired "c")", R"(string("a", "b") retired "a", "b")",
          R"(string("a", "b") default "a" retired "a")", R"(int retired "a")"})
        EXPECT_FALSE(compiles(member)) << member;
}

TEST(ChoiceEdits, a_change_of_type_keeps_privacy_and_retired_choices) {
    const std::string convert =
        R"("verb":"convert","label":"Old","value":"Needed","type":"choice",)";
    EXPECT_THAT(edit_people({convert + R"("member":"town","choices":["Turku"])"}),
                HasSubstr(R"(town_2?: private string("Turku"))"));
    EXPECT_THAT(edit_people({R"("verb":"retire_choice","member":"section","value":"rowing")",
                             convert + R"("member":"section")"}),
                HasSubstr(R"(section_2?: private string("rowing", "sailing") retired "rowing")"));
}

TEST(TextLength, grows_at_once_and_shrinks_by_a_change_of_type) {
    const std::string town = R"("verb":"set_length","member":"town","characters":)";
    EXPECT_THAT(edit_people({town + "500"}), HasSubstr("town?: private string(1..500);"));
    EXPECT_EQ(edit_people({town + "99"}), "shorter_text");
    EXPECT_EQ(edit_people({town + "10001"}), "bad_length");
    EXPECT_EQ(edit_people({R"("verb":"set_length","member":"locker","characters":10000)"}),
              "bad_type");
    EXPECT_THAT(edit_people({R"("verb":"convert","member":"town","label":"Old","characters":9)"}),
                HasSubstr("town_2?: private string(1..9)"));
}

TEST(PrivateViews, name_no_private_text) {
    EXPECT_THAT(edit_people({write_people_view(
                    "V", R"({"member":"born","op":"le","values":["2026-12-31"]})")}),
                HasSubstr("where born <= 2026-12-31;"));
    EXPECT_THAT(
        edit_people({write_people_view("V", R"({"member":"fee","op":"gt","values":["0.01"]})")}),
        HasSubstr("where fee > 0.01;"));
    for (const char* condition : {R"({"member":"name","op":"eq","values":["Zoë"]})",
                                  R"({"member":"tariff","op":"in","values":["full","Zoë"]})"})
        EXPECT_EQ(edit_people({write_people_view("V", condition)}), "private_literal") << condition;
    EXPECT_EQ(
        edit_people({R"("verb":"add_check","where":[{"member":"fee","op":"gt","values":["0"]}])"}),
        "private_condition");
}

TEST(PrivateViews, count_edited_choices_only_for_their_readers) {
    const test_node::TestNode node;
    const auto& alice = node.user("alice");
    const std::string header = "id,section,name,tariff,joined,fee\n";
    alice.import_table("people", header + "A,rowing,Ann,full,2001-01-01,5.00\nB,rowing,Ben,full,"
                                          "2099-01-01,0.00\nC,rowing,Cy,reduced,2001-01-01,\n");
    node.user("founder").change_register(
        "club",
        parse_people_edits(
            {kRenameFull, kRetireFull, R"("verb":"set_length","member":"name","characters":300)",
             write_people_view("Due", R"({"member":"tariff","op":"eq","values":["full"]},
             {"member":"joined","op":"lt","variable":"today","days":30})"),
             R"("verb":"compute","label":"Balance","formula":"[fee] - 1")",
             write_people_view("Owing", R"({"member":"balance","op":"gt","values":["0"]})")}));
    const auto count = [&](const char* name) {
        const auto& user = node.user(name);
        const auto answer = user.node.get_signed_in("/v1/attention/views", &user.key);
        std::vector<std::int64_t> counts;
        for (const auto& view : *answer.find("views")->array())
            counts.push_back(base::loose::number_or(view, "count", -1));
        return counts;
    };
    EXPECT_THAT(count("alice"), testing::ElementsAre(1, 1));
    EXPECT_THAT(count("carol"), testing::IsEmpty());

    // A record with a retired choice can be corrected, and a file can have the choice's new name.
    alice.import_table(
        "people",
        header + "B,rowing,Ben,Adult,2002-01-01,7.00\nD,rowing,Di,flul,2001-01-01,1.00\n");
    EXPECT_THAT(count("alice"), testing::ElementsAre(2, 2));
    EXPECT_THAT(
        [&] {
            alice.submit(R"([{"action":"create_people",
            "record":{"id":"E","section":"rowing","name":"Eve","tariff":"flul"}}])");
        },
        testing::ThrowsMessage<std::exception>(HasSubstr("tariff")));
}

TEST(PrivateViews, do_not_take_an_unreadable_value_for_an_empty_one) {
    const test_node::TestNode node{
        {R"(contract club version 1;
        collection people owned { key id: int; tariff?: private(owner) string("full", "reduced");
                                  create by clerk; }
        view "Others" attention = people where tariff != "full";)",
         {{"alice", {"clerk", "reads_people"}}, {"bob", {"reads_people"}}},
         {{"alpha", {"founder", "alice"}}}}};
    node.user("alice").import_table("people", "id,tariff\n1,full\n2,reduced\n3,\n");
    const auto count = [&](const char* name) {
        const auto& user = node.user(name);
        const auto list = user.node.get_signed_in("/v1/private/people?view=Others", &user.key);
        return std::pair{base::loose::number_or(list, "total", -1),
                         base::loose::number_or(list, "undecided", 0)};
    };
    EXPECT_THAT(count("alice"), testing::Pair(2, 0));
    EXPECT_THAT(count("bob"), testing::Pair(1, 2));
}

}  // namespace

TEST(ChoiceColours, follow_renamings_and_are_no_names_of_choices) {
    const auto colour = [](const std::string& name) {
        return R"("verb":"colour_choice","member":"tariff","value":"full","label":")" + name + '"';
    };
    const auto source = edit_people({colour("red"), kRenameFull, colour("green"),
                                     R"("verb":"rename","member":"tariff","label":"Rate")"});
    EXPECT_THAT(source, HasSubstr("\"x-colour\" {\n    people.rate.\"full\": \"tint-green\";\n}"));
    const auto parsed = registers::parse_register(lang::compile(source).value());
    std::vector<std::string> labels;
    for (const auto& choice : parsed->table("people").column("rate").choices) {
        EXPECT_EQ(choice.colour.empty(), choice.value != "full");
        for (const auto& label : choice.labels.by_language) labels.push_back(label.second);
    }
    EXPECT_THAT(labels, testing::ElementsAre("Adult"));
    const auto plain = edit_people({colour("red"), colour("")});
    EXPECT_FALSE(plain.contains("tint-"));
    EXPECT_TRUE(lang::compile(plain).has_value());
    EXPECT_EQ(edit_people({colour("#f00")}), "bad_colour");
}

TEST(RequiredColumns, switch_both_ways_unless_the_contract_sets_the_value) {
    const char* require = R"("verb":"require","member":"tariff")";
    EXPECT_THAT(edit_people({require}), HasSubstr("check exists(tariff);"));
    EXPECT_EQ(edit_people({require, require}), edit_people({require}));
    EXPECT_EQ(edit_people({require, R"("verb":"make_optional","member":"tariff")"}),
              edit_people({}));
    EXPECT_THAT(edit_people({R"("verb":"make_optional","member":"name")"}), HasSubstr("name?: "));
    EXPECT_EQ(edit_people({R"("verb":"make_optional","member":"id")"}), "fixed_requirement");
}

}  // namespace design
