// SPDX-License-Identifier: Apache-2.0
// Corrects contracts of generation 3 in a node.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <ranges>
#include <sstream>
#include <string>
#include <tuple>

#include "api/contracts/contract_reviews.hpp"
#include "api/contracts/contract_rights.hpp"
#include "client/client.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/errors.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "design/upgrading/corrections.hpp"
#include "registers/parser/parser.hpp"
#include "templates/adaptations.hpp"
#include "templates/catalog.hpp"
#include "test_node/test_node.hpp"
#include "tests/source_tree.hpp"

namespace design {

namespace {

client::Source compile_tools(int version, int generation, const std::string& members) {
    const auto text = fmt::format(R"(contract shop version {};
collection tools keep history {{
    key id: int; {}
    create, update, erase by admin; sign seen "Seen" by admin, not author;
}})",
                                  version, members);
    return {"", text, lang::compile(text, generation).value()};
}

std::string read_template_of_0_6_0(const std::string& name) {
    std::istringstream lines{source_tree::read("tests/released/300bb13/sources.jsonl")};
    for (std::string line; std::getline(lines, line);)
        if (const auto released = base::parse_json(line).value();
            client::text_of(released, "file").ends_with('/' + name + ".jot"))
            return client::text_of(released, "source");
    return {};
}

Edit make_new_column(const std::string& table, const std::string& label) {
    return parse_edit(base::Json::object(
        {{"verb", "add"}, {"collection", table}, {"label", label}, {"type", "string"}}));
}

}  // namespace

TEST(Upgrades, the_corrections_of_a_template_give_the_source_that_followed) {
    const auto strip_tests = [](const std::string& source) {
        return lang::with_version(source.substr(0, source.find("\ntest ")), 1);
    };
    for (const std::string name : {"faculty", "membership"}) {
        const auto old = read_template_of_0_6_0(name);
        const auto& origin = *templates::find_built_in(name);
        const std::string present{origin.upgrades.empty() ? origin.sources.front().text
                                                          : origin.upgrades.front().earlier_source};
        EXPECT_EQ(strip_tests(correct_source(old).source), strip_tests(present));
        EXPECT_THAT(correct_source(present).sentences, testing::IsEmpty());
        EXPECT_THAT(templates::find_inherited_faults(name, old, 2), testing::IsEmpty());
    }
}

TEST(Upgrades, a_changed_register_keeps_the_notice_until_its_faults_are_corrected) {
    for (const auto& [name, table, next_version] :
         {std::tuple<std::string, std::string, int>{"faculty", "results", 2},
          {"membership", "members", 5}}) {
        const test_node::TestNode node{{.source = read_template_of_0_6_0(name), .users = {}}};
        const auto& user = node.user("founder");
        const auto read_notices = [&] {
            return client::texts_of(user.node.get("/v1/network"), "contract_notices");
        };
        user.change_register(name, {make_new_column(table, "Remark")});
        EXPECT_THAT(read_notices(),
                    testing::ElementsAre(testing::StartsWith(fmt::format(
                        "Version {} of the contract {} has known faults.", next_version, name))));
        EXPECT_EQ(client::member_of(user.node.get("/v1/network"), "contract_faults"),
                  base::Json::Array{
                      base::Json::object({{"contract", name}, {"notice", read_notices().at(0)}})});
        const auto contract = user.node.get("/v1/contracts/" + name);
        EXPECT_TRUE(contract.find("needs_correction"));
        const auto corrected = correct_source(
            lang::with_version(client::text_of(contract, "source"), next_version + 1));
        EXPECT_THAT(corrected.source, testing::HasSubstr("remark?:"));
        user.register_source(corrected.source);
        EXPECT_THAT(read_notices(), testing::IsEmpty());
        EXPECT_FALSE(user.node.get("/v1/contracts/" + name).find("needs_correction"));
    }
}

TEST(Upgrades, a_correction_that_does_not_fit_leaves_the_register_changeable) {
    const auto edit = make_new_column("members", "Is member today");
    const auto [source, sentences] =
        correct_source(edit_source(read_template_of_0_6_0("membership"), {&edit, 1}));
    EXPECT_TRUE(lang::compile(source));
    ASSERT_EQ(sentences.size(), 2U);
    EXPECT_THAT(sentences[0].text, testing::HasSubstr("only a developer"));
    EXPECT_THAT(sentences[1].text, testing::HasSubstr("is corrected"));
}

TEST(Upgrades, a_register_keeps_its_authors_defaults_and_earlier_names) {
    const test_node::TestNode node;
    const auto& user = node.user("founder");
    const auto add = [&](const client::Source& source) {
        const client::ComparedContract next{user.node, source};
        EXPECT_TRUE(next.difference.obstacles.empty());
        EXPECT_EQ(api::find_contract_mismatch(next.draft, source.text), "");
        user.submit(base::write_json(client::upload_contract(user.node, user.key, source, next)));
        return user.node.get("/v1/contracts/shop");
    };
    const auto notices = [&] {
        return base::write_json(
            client::member_of(user.node.get("/v1/network"), "contract_notices"));
    };
    add(compile_tools(1, 3,
                      "mobile?: private int was phone; room?: private int replaced by hall; hall?: "
                      "private int;"));
    user.submit(R"([{"action":"create_tool","record":{"id":1}}])");
    const std::string later = "hall?: private int; removed mobile, phone, room; unit: int default ";
    EXPECT_TRUE(add(compile_tools(2, 3, later + "1;")).find("needs_correction"));
    EXPECT_THAT(notices(), testing::HasSubstr("erase_tool misses"));
    add(compile_tools(3, 4, later + "2;"));
    const auto contract = add(compile_tools(4, 4, later + "3;"));
    EXPECT_EQ(notices(), "[]");
    EXPECT_THAT(base::write_json(contract),
                testing::HasSubstr(R"("predecessors":{"hall":["room"],"mobile":["phone"]})"));
    user.submit(R"([{"action":"create_tool","record":{"id":2}},
                    {"action":"erase_tool","id":1,"erased":["mobile"]}])");
    EXPECT_EQ(client::number_of(user.node.get("/v1/state/tools/1"), "unit"), 1);
    EXPECT_EQ(client::number_of(user.node.get("/v1/state/tools/2"), "unit"), 3);
    EXPECT_THAT([&] { user.submit(R"([{"action":"sign_tool_seen","id":1,"revision":2}])"); },
                testing::ThrowsMessage<client::RefusedError>(testing::HasSubstr("an author")));
    EXPECT_FALSE(client::ComparedContract(user.node, compile_tools(5, 3, later + "3;"))
                     .difference.hazards.empty());
}

TEST(Upgrades, the_largest_table_of_generation_3_stays_writable_and_gets_no_old_code_again) {
    const auto write_source = [](int count) {
        std::string members;
        for (int i = 0; i < count; ++i)
            members += fmt::format("n{0}: int(0..9) default 1; check n{0} > 0 || exists(seen);", i);
        return "contract shop version 1; collection tools { key id: int; " + members +
               R"( create, update; sign seen "Seen" by admin, not author, locks; })";
    };
    const test_node::TestNode node;
    const auto& user = node.user("founder");
    const auto fits = [&](int count) {
        const auto text = write_source(count);
        const auto old = lang::compile(text, 3);
        return old && std::ranges::all_of(old->actions, [](const auto& action) {
                   return base::write_json(lang::payload(action, {})).size() < 35'000;
               });
    };
    const auto counts = std::views::iota(1, 64);
    const auto text = write_source(*std::ranges::partition_point(counts, fits) - 1);
    const client::Source stored{"", text, lang::compile(text, 3).value()};
    user.submit(base::write_json(client::upload_contract(
        user.node, user.key, stored, client::ComparedContract{user.node, stored})));
    user.submit(R"([{"action":"create_tool","record":{"id":1}}])");
    const auto next = lang::compile(lang::with_version(text, 2));
    ASSERT_FALSE(next);
    EXPECT_THAT(next.error().front().message, testing::HasSubstr("too large"));
}

TEST(Upgrades, exactly_the_affected_templates_are_corrected) {
    std::istringstream lines{source_tree::read("tests/released/62f6275/sources.jsonl")};
    int corrected = 0;
    for (std::string line; std::getline(lines, line);) {
        const auto released = base::parse_json(line).value();
        const auto file = client::text_of(released, "file");
        const auto text = client::text_of(released, "source");
        const client::Source old{"", text, lang::compile(text, 3).value()};
        const auto next_text = lang::with_version(correct_source(text).source, 99);
        const client::Source next{"", next_text, lang::compile(next_text).value()};
        EXPECT_EQ(next.contract.file.generation, lang::kGeneration) << file;
        if (!file.starts_with("contracts/") || old.contract.file.name.empty()) continue;
        const auto faults = api::describe_rights_faults(
            *registers::parse_register(lang::contract_payload(old.contract, text, {})), text);
        EXPECT_EQ(!faults.empty(),
                  file.ends_with("calibration.jot") || file.ends_with("custody.jot"))
            << file << faults;
        if (faults.empty()) continue;
        ++corrected;
        EXPECT_EQ(client::run_tests(next).failed, 0U) << file;
        EXPECT_TRUE(client::ComparedContract(old, next).difference.obstacles.empty()) << file;
        const auto& present = templates::find_built_in(old.contract.file.name)->sources.front();
        EXPECT_EQ(next.contract.collections, lang::compile(present.text).value().collections);
    }
    EXPECT_EQ(corrected, 2);
}

TEST(Upgrades, only_the_second_template_renames_withdraw) {
    for (const std::string name : {"calibration", "custody"}) {
        const std::string text{templates::find_built_in(name)->sources.front().text};
        EXPECT_EQ(templates::avoid_taken_names(name, text, [](auto&) { return std::nullopt; }),
                  text);
        EXPECT_EQ(
            templates::avoid_taken_names(name, text, [&](auto&) { return std::optional{name}; }),
            text);
        const auto second = client::compile_template(
            name, templates::avoid_taken_names(name, text, [](auto&) { return "other"; }), {}, 4);
        EXPECT_THROW(client::find_action(second, "withdraw"), client::UsageError);
        const auto tests = client::run_tests(second);
        EXPECT_EQ(tests.failed, 0U) << tests.text;
    }
}

}  // namespace design
