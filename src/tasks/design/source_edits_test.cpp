// SPDX-License-Identifier: Apache-2.0
#include "design/source_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lang/compiler.hpp"
#include "tables/remark.hpp"

namespace design {

namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kEditedSource = R"(// Tools of the maker space.
contract workshop version 4;

collection tools title "{maker} {serial}" {
    key id: string(1..32);
    // Who has made it.
    maker: string(1..60);   // as on its plate
    // See the plate.
    serial: string(1..60) was number label "Serial no.";
    notes?: private text;  // the last member
    check maker != "maker", "name the maker";
    create, update, erase by clerk;
    delete by clerk if maker != "Kern";
}
collection parts { key id: string(1..32); maker: string(1..60); create; }
view "Kern" = tools where maker == "Kern" sort maker;
labels "de" {
    tools.maker: "Hersteller";
    tools.serial: "Nummer";
    parts.maker: "Hersteller";
}

action copy(id: ref tools, part: ref parts) {
    tools[id].maker = parts[part].maker;
    emit("Copied", { maker: tools[id].maker });
}

test "a tool has a maker" {
    create_tool({ id: "T1", maker: "Kern", serial: "7" }) by "ann" as clerk;
    erase_tool("T1", ["notes"]) by "ann" as clerk;
}
)";

/// The result must compile.
std::string edit_workshop(const std::vector<Edit>& edits,
                          const std::string& source = kEditedSource) {
    auto edited = edit_source(source, edits);
    const auto compiled = lang::compile(edited);
    EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], edited, "edited");
    return edited;
}

std::string replace_once(std::string text,
                         const std::vector<std::pair<std::string, std::string>>& pairs) {
    for (const auto& [from, to] : pairs) text.replace(text.find(from), from.size(), to);
    return text;
}

TEST(SourceEdits, rename_a_member_where_it_is_used_and_keep_all_other_bytes) {
    EXPECT_EQ(
        edit_workshop({{"tools", RenameColumn{"maker", "Brand"}}}),
        replace_once(kEditedSource, {{"version 4", "version 5"},
                                     {"{maker}", "{brand}"},
                                     {"maker: string(1..60);", "brand: string(1..60) was maker;"},
                                     {"check maker", "check brand"},
                                     {"if maker", "if brand"},
                                     {"where maker", "where brand"},
                                     {"sort maker", "sort brand"},
                                     {"tools.maker", "tools.brand"},
                                     {"tools[id].maker", "tools[id].brand"},
                                     {"tools[id].maker", "tools[id].brand"},
                                     {"maker: \"Kern\"", "brand: \"Kern\""}}));
    EXPECT_THAT(edit_workshop({{"tools", RenameColumn{"notes", "Remarks"}}}),
                HasSubstr(R"(["remarks"])"));
}

TEST(SourceEdits, rename_a_member_in_certificates) {
    const auto source = replace_once(
        kEditedSource,
        {{"maker: string(1..60); create; }", R"(maker: string(1..60); tool: ref tools; create; }
certificate "Part" for parts { show maker, tool.maker; issue by maker; }
certificate "Tool" for tools { show maker; while maker != "x"; issue by maker; })"}});
    const auto edited = edit_workshop({{"tools", RenameColumn{"maker", "Brand"}}}, source);
    EXPECT_THAT(edited, HasSubstr("{ show maker, tool.brand; issue by maker; }"));
    EXPECT_THAT(edited, HasSubstr(R"({ show brand; while brand != "x"; issue by maker; })"));
}

TEST(SourceEdits, rename_a_member_in_the_linked_rows_of_a_certificate) {
    const auto source = replace_once(
        kEditedSource,
        {{"maker: string(1..60); create; }", R"(maker: string(1..60); tool: ref tools; create; }
certificate "T" for tools { show maker;
    show parts by tool where maker != "x": maker, tool.maker; issue by a; })"}});
    EXPECT_THAT(edit_workshop({{"tools", RenameColumn{"maker", "Brand"}}}, source),
                HasSubstr(R"(by tool where maker != "x": maker, tool.brand;)"));
    EXPECT_THAT(edit_workshop({{"parts", RenameColumn{"maker", "Brand"}}}, source),
                HasSubstr(R"(by tool where brand != "x": brand, tool.maker;)"));
}

TEST(SourceEdits, keep_a_history_erasable) {
    const auto source = edit_workshop({{"tools", AddColumn{"Seen", {.is_private = true}}}},
                                      R"(contract c version 1; collection tools keep history {
    key id: int;
    create by clerk;
    sign seen "Seen" by clerk;
})");
    EXPECT_THAT(source, HasSubstr("seen_2?: private"));
    EXPECT_THAT(edit_workshop({{"tools", RemoveColumn{"seen_2"}}}, source),
                HasSubstr("erase by admin;"));
}

TEST(SourceEdits, never_use_a_former_name_again) {
    const auto edited = edit_workshop({{"tools", RenameColumn{"serial", "Number", "de"}}});
    EXPECT_THAT(edited, HasSubstr(R"(number_2: string(1..60) was serial, number label "Number";)"));
    EXPECT_THAT(edited, HasSubstr(R"(tools.number_2: "Number";)"));
}

TEST(SourceEdits, change_only_the_label_if_the_name_stays) {
    EXPECT_THAT(edit_workshop({{"tools", RenameColumn{"maker", "\"Maker\";"}}}),
                HasSubstr(R"(maker: string(1..60) label "\"Maker\";";)"));
}

TEST(SourceEdits, add_a_member_that_old_records_can_lack) {
    const auto edited =
        edit_workshop({{"tools", AddColumn{"Price", {.kind = Kind::decimal}, "1.5"}},
                       {"tools", AddColumn{"Owner", {.kind = Kind::date, .is_private = true}}},
                       {"parts", AddColumn{"Tool", {.kind = Kind::ref, .target = "tools"}}}});
    EXPECT_THAT(edit_workshop({{"tools", AddColumn{"Manual", {.kind = Kind::file}}}}),
                HasSubstr("manual?: file;"));
    EXPECT_THAT(edited, HasSubstr("// the last member\n    price: decimal(2) default 1.50;\n"
                                  "    tool_owner?: private date label \"Owner\";\n    check"));
    EXPECT_THAT(edited, HasSubstr("maker: string(1..60); tool?: ref tools; create; }"));
}

TEST(SourceEdits, remove_a_member_with_its_hint_its_labels_and_its_former_names) {
    const auto source =
        replace_once(kEditedSource, {{", serial: \"7\"", ""}, {"serial:", "serial?:"}});
    const auto edited = edit_workshop({{"tools", RemoveColumn{"serial"}}}, source);
    EXPECT_THAT(edited, HasSubstr("// as on its plate\n    notes?"));
    EXPECT_THAT(edited, HasSubstr("\n    removed serial, number;\n}"));
    EXPECT_THAT(edited, HasSubstr(R"(title "{maker}")"));
    EXPECT_THAT(edited, Not(HasSubstr("Nummer")));
    EXPECT_THAT(edit_source(edited, std::vector<Edit>{{"tools", RemoveColumn{"notes"}}}),
                HasSubstr("removed serial, number, notes;"));
}

TEST(SourceEdits, are_refused_if_they_make_no_sense) {
    const std::vector<Edit> edits{
        {"others", RenameColumn{"maker", "Brand"}},
        {"tools", RenameColumn{"colour", "Brand"}},
        {"tools", RenameColumn{"maker", " "}},
        {"tools", RenameColumn{"maker", "Notes"}},
        {"tools", AddColumn{"Serial no."}},
        {"tools", RemoveColumn{"id"}},
        {"tools", AddColumn{"A", {.kind = Kind::integer}, "1; b: int"}},
        {"tools", AddColumn{"A", {.kind = Kind::decimal}, "1.255"}},
        {"tools", AddColumn{"A", {.is_private = true}, "secret"}},
        {"tools", AddColumn{"A", {.kind = Kind::ref, .target = "tools; b?: int"}}},
        {"tools", AddColumn{"A", {.kind = Kind::choice}}}};
    for (const auto& edit : edits)
        EXPECT_THROW(edit_source(kEditedSource, {&edit, 1}), tables::ImportError)
            << &edit - edits.data();
    EXPECT_THROW(edit_source("contract {", edits), tables::ImportError);
}

}  // namespace

}  // namespace design
