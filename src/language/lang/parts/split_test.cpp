// SPDX-License-Identifier: Apache-2.0
#include "lang/parts/split.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "lang/compiler.hpp"
#include "lang/parts/source_cuts.hpp"

namespace lang {

namespace {

constexpr const char* kSplitSource = R"(contract shop version 1;
utc_offset "+01:00";
collection rooms { key id: string(1..9); create by clerk; }
collection tools {
    key id: string(1..9);
    room: ref rooms;
    state: string("new", "worn");
    create, update by clerk;
    step state from "new" to "worn" by clerk label "Wear";
}
action move_tool(id: ref tools, room: ref rooms) {
    require(exists(rooms[room]), "No room.");
    tools[id] = tools[id] with { room: room };
}
view "All rooms" = rooms;
view "Große: 1.0" = tools where state == "new";
labels "de" {
    tools.state."new": "neu"; rooms: "Räume"; move_tool.room: "Ziel"; "Große: 1.0": "Alle";
    "Wear": "Abnutzen"; "No room.": "Kein Raum.";
}
)";

std::string write_numbered_lines(int count) {
    std::string text;
    for (int line = 0; line < count; ++line)
        text += "// line " + std::to_string(line) + " is here\n";
    return text;
}

std::string join_cut_texts(const std::vector<std::string_view>& texts) {
    std::string joined;
    for (const auto text : texts) joined += text;
    return joined;
}

}  // namespace

TEST(ContractParts, join_to_the_description_of_a_whole_contract) {
    const auto parts = split_contract(compile(kSplitSource).value(), kSplitSource);
    base::Json::Array described;
    for (const auto& one : parts.description_parts) described.push_back(one.part);
    const auto joined = contract::join_parts(parts.token, described);
    auto whole = compile(kSplitSource, 4).value();
    whole.description.set("compiler", 5);
    EXPECT_EQ(*joined.find("collections"), whole.collections);
    EXPECT_EQ(base::write_json(*joined.find("description")), base::write_json(whole.description));
}

TEST(ContractParts, give_each_table_the_labels_that_its_statement_needs) {
    std::map<std::string, std::set<std::string>> labels;
    for (const auto& [table, part] :
         split_contract(compile(kSplitSource).value(), kSplitSource).description_parts) {
        EXPECT_EQ(base::loose::part_or_null(part, {"description", "utc_offset"}), base::Json{60});
        for (const auto& label : base::loose::members_or_none(
                 base::loose::part_or_null(part, {"description", "labels", "de"})))
            labels[table].insert(label.name);
    }
    using testing::UnorderedElementsAre;
    EXPECT_THAT(labels[""], UnorderedElementsAre("message:No room."));
    EXPECT_THAT(labels["rooms"], UnorderedElementsAre("rooms", "move_tool.room"));
    EXPECT_THAT(labels["tools"], UnorderedElementsAre("tools.state=new", "move_tool.room",
                                                      "view:Gro%C3%9Fe: 1.0", "step:Wear"));
}

TEST(ContractParts, name_the_table_whose_part_is_too_large) {
    const auto source = "contract shop version 1;\n// " + std::string(48'000, 'x') +
                        "\ncollection tools { key id: int; create; }";
    EXPECT_EQ(compile(source).error().at(0).message, "the description of `tools` is too large");
}

TEST(SourceCuts, an_edit_changes_at_most_two_parts) {
    const auto source = write_numbered_lines(10'000);
    const auto before = cut_source(source);
    EXPECT_GT(before.size(), 20U);
    EXPECT_EQ(join_cut_texts(before), source);
    for (const char* place : {"// line 0 ", "// line 5000 ", "// line 9999 "}) {
        auto edited = source;
        edited.insert(edited.find(place), "// a new line\n");
        const auto is_new = [&](auto text) { return !std::ranges::contains(before, text); };
        EXPECT_LE(std::ranges::count_if(cut_source(edited), is_new), 2) << place;
    }
}

TEST(SourceCuts, the_largest_sources_fit_into_their_parts) {
    std::string one_line;
    while (one_line.size() + 4 <= contract::kPartedSourceBytesMax) one_line += "\"字";
    for (const auto& source : {write_numbered_lines(47'000), one_line,
                               std::string(contract::kPartedSourceBytesMax, '\n')}) {
        const auto texts = cut_source(source);
        EXPECT_LE(texts.size(), contract::kSourcePartsMax);
        EXPECT_TRUE(join_cut_texts(texts) == source);
        EXPECT_TRUE(std::ranges::all_of(texts, [](auto text) {
            return base::is_utf8(text) && base::quote_json(text).size() < kPartBytesWithAnyKey;
        }));
    }
}

}  // namespace lang
