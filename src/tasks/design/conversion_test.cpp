// SPDX-License-Identifier: Apache-2.0
#include "design/conversion.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "registers/differences/record_hazards.hpp"
#include "registers/parser/parser.hpp"
#include "registers/types/changes.hpp"
#include "tables/remark.hpp"
#include "workbench/testing.hpp"

namespace design {

namespace {

using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kConvertedSource = R"(contract c version 1;
collection rooms { key id: string(1..9); create; }
collection tools title "{kind} {id}", keep history {
    key id: string(1..9);
    // What it is for.
    kind: string(1..60) was sort;  // in one word
    room?: string(1..60) unique label "Where";
    fee: decimal(2) default 0;
    state: string("new", "old") initial "new";
    group?: string("a", "b");
    double = fee * 2;
    check kind != "toy";
    create, update by clerk;
}
view "Saws" attention = tools where kind == "saw" sort -kind group group show group, kind;
labels "de" { tools.kind: "Art"; tools.group."a": "A"; }
)";

std::string convert_tools(const std::string& members,
                          const std::string& source = kConvertedSource) {
    const auto edit = parse_edit(base::parse_json(R"({"verb":"convert","collection":"tools",
        "label":"Old","value":"It is required",)" +
                                                  members + '}')
                                     .value());
    return edit_source(source, {&edit, 1});
}

std::string find_conversion_refusal(const std::string& members,
                                    const std::string& source = kConvertedSource) {
    try {
        return convert_tools(members, source);
    } catch (const tables::ImportError& error) {
        return error.remark().code + ": " + error.remark().message;
    }
}

/// Returns why records of the first source would not suit the second one.
std::vector<std::string> list_tool_hazards(const std::string& before, const std::string& after) {
    const auto describe = [](const std::string& source) {
        const auto compiled = lang::compile(source);
        EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "converted");
        return registers::share_table(registers::parse_register(compiled.value()), "tools");
    };
    return registers::find_record_hazards({*describe(before), "the last version"},
                                          {*describe(after)});
}

TEST(Conversion, accepts_exactly_the_changes_that_the_node_lists) {
    for (const std::string declared : {"a?: string(1..9)",
                                       "a?: private text(1..99)",
                                       "a?: email",
                                       "a?: private email",
                                       R"(a?: string("x", "y"))",
                                       "a?: ref rooms",
                                       "a?: int",
                                       "a?: decimal(2)",
                                       "a?: decimal(9)",
                                       "a?: date",
                                       "a?: time",
                                       "a?: bool",
                                       "a?: wallet",
                                       "a?: organisation",
                                       "a?: file(1 MB)",
                                       "a?: private file(1 MB)",
                                       "a?: private [int](0..3)",
                                       "a?: { b: private int; }",
                                       "a = id * 2",
                                       "a: int initial 0",
                                       "a: number unique"}) {
        const auto source = "contract c version 1; collection rooms { key id: key; create; }\n"
                            "collection tools { key id: int; " +
                            declared + "; create, update by clerk; }";
        const auto compiled = lang::compile(source);
        ASSERT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "changed");
        const auto column = registers::parse_register(*compiled)->table("tools").column("a");
        const auto changes = registers::write_changes(column).value_or(
            Json::object({{"kinds", Json::Array{}}, {"privacy", false}}));
        const auto accepts = [&](Kind kind, std::size_t decimals, bool is_private) {
            const NewType type{kind, is_private, decimals, {"x"}, "rooms"};
            try {
                edit_source(
                    source,
                    {{{"tools", ConvertColumn{.column = "a", .old_label = "Old", .type = type}}}});
                return true;
            } catch (const tables::ImportError&) {
                return false;
            }
        };
        const auto own = registers::read_declared_kind(column.plain_schema());
        const bool is_private = column.has_private_part();
        Json::Array accepted;
        for (const Kind kind : registers::list_kinds())
            if (accepts(kind, 9,
                        is_private && (kind == own || (kind != Kind::ref && kind != Kind::number))))
                accepted.emplace_back(std::string{registers::name_kind(kind)});
        EXPECT_EQ(base::write_json(*changes.find("kinds")), base::write_json(accepted)) << declared;
        const auto decimals = static_cast<std::size_t>(column.type.decimals);
        EXPECT_EQ(*changes.find("privacy"), Json{accepts(own, decimals, !is_private)}) << declared;
    }
}

TEST(Conversion, gives_the_place_and_the_uses_of_a_member_to_its_successor) {
    const auto source =
        convert_tools(R"("member":"kind","type":"choice","public":true,"choices":["saw","toy"])");
    for (const char* part :
         {"title \"{kind_2} {id}\"", R"(// What it is for.
    kind_2?: string("saw", "toy") label "Kind";  // in one word
    kind?: string(1..60) was sort replaced by kind_2 label "Old";
    room)",
          R"(check exists(kind_2) || exists(kind), "It is required";)", R"(check kind_2 != "toy";)",
          R"(where kind_2 == "saw" sort -kind_2 group group show group, kind_2;)",
          R"(tools.kind_2: "Art";)"})
        EXPECT_THAT(source, HasSubstr(part));
    const auto tested = lang::compile(source + R"(test "the old member is frozen" {
        given tools["T1"] = { id: "T1", sort: "Saw", revision: 1 };
        update_tool({ id: "T1", kind: "Axe", kind_2: "saw" }, 1) by "ann" as clerk
            fails "tools[\"T1\"].kind was replaced by kind_2";
        update_tool({ id: "T1", kind_2: "saw" }, 1) by "ann" as clerk;
        expect !exists(tools["T1"].kind);
    })");
    EXPECT_FALSE(workbench::run_tests(tested.value()).at(0).failure);
}

TEST(Conversion, has_two_versions_that_the_stored_records_suit) {
    auto plain = std::string{kConvertedSource};
    plain.erase(plain.find("double"), std::string_view{"double = fee * 2;"}.size());
    for (const auto& [member, type, declared] : std::vector<std::array<std::string, 3>>{
             {"room", R"("type":"ref","target":"rooms")",
              R"(room_2?: ref rooms unique label "Where";)"},
             {"room", R"("type":"date")", R"(room_2?: private date label "Where";)"},
             {"room", R"("type":"string")", R"(room_2?: private string(1..60) label "Where";)"},
             {"group", R"("type":"choice")",
              R"(group_2?: private string("a", "b") label "Group";)"},
             {"fee", R"("type":"decimal","decimals":4,"public":true)", "fee_2?: decimal(4)"}}) {
        const auto begun = convert_tools(R"("member":")" + member + "\"," + type, plain);
        const Edit last{"tools", RemoveColumn{member}};
        const auto finished = edit_source(begun, {&last, 1});
        EXPECT_THAT(list_tool_hazards(plain, begun), IsEmpty());
        EXPECT_THAT(list_tool_hazards(begun, finished), IsEmpty());
        EXPECT_THAT(finished, HasSubstr(declared));
        EXPECT_THAT(finished, Not(HasSubstr("replaced")));
        EXPECT_THAT(apply_edit(finished, {"tools", RemoveColumn{member + "_2"}}),
                    Not(HasSubstr("check exists")));
        EXPECT_THAT(find_conversion_refusal(R"("member":"kind","type":"string")", begun),
                    HasSubstr("conversion_open"));
    }
}

TEST(Conversion, names_its_obstacles_before_it_begins) {
    for (const char* member : {"id", "state", "double"})
        EXPECT_THAT(
            find_conversion_refusal(R"("type":"int","member":")" + std::string{member} + '"'),
            HasSubstr("fixed_type"));
    for (const char* members :
         {R"("member":"fee","type":"decimal","decimals":1)", R"("member":"fee","type":"date")",
          R"("member":"room","type":"string","public":true)"})
        EXPECT_THAT(find_conversion_refusal(members), HasSubstr("bad_conversion")) << members;
    EXPECT_THAT(
        find_conversion_refusal(R"("member":"fee","type":"decimal","decimals":4,"public":true)"),
        HasSubstr("double = fee * 2;"));
    EXPECT_THAT(find_conversion_refusal(R"("member":"kind","type":"int","public":true)"),
                HasSubstr(R"(check kind_2 != "toy";)"));
    const std::string to_date = R"("member":"room","type":"date","public":true)";
    EXPECT_THAT(find_conversion_refusal(to_date, kConvertedSource + std::string{R"(
action move(id: ref tools) { tools[id].room = "cellar"; })"}),
                HasSubstr("action move"));
    auto guarded = std::string{kConvertedSource};
    guarded.insert(guarded.find("update by clerk") + 15, R"( if state == "new")");
    EXPECT_THAT(find_conversion_refusal(to_date, guarded), HasSubstr("no_update"));
}

TEST(Conversion, reads_cells_as_an_import_does) {
    const auto list_remarks = [](const char* schema, const std::vector<std::string>& cells,
                                 const Spellings& spellings = {}) {
        const auto checked = check_cells("m", base::parse_json(schema).value(), cells, spellings,
                                         client::machine_clock());
        std::vector<std::string> found;
        found.reserve(checked.questions.size() + checked.remarks.size());
        for (const auto& question : checked.questions) found.push_back(question.option);
        for (const auto& [index, remark, is_fault] : checked.remarks)
            found.push_back(cells[index] + (is_fault ? ": " : "? ") + remark.code);
        return found;
    };
    EXPECT_THAT(list_remarks(R"({"type":"string","format":"decimal:3"})", {"12.5%", "1.25%", "%"}),
                ElementsAre("12.5%? percent", "1.25%: invalid", "%: invalid"));
    EXPECT_THAT(
        list_remarks(R"x({"type":"string","format":"decimal:1","title":"(%)"})x", {"12.5%", "0.1"}),
        ElementsAre("0.1? other_unit"));
    const char* date = R"({"type":"string","format":"date"})";
    EXPECT_THAT(list_remarks(date, {"03/04/2027", "soon"}), ElementsAre("date-order"));
    EXPECT_THAT(list_remarks(date, {"03/04/2027", "soon", "2027-03-01 13:45"},
                             {tables::DateOrder::dmy, {}}),
                ElementsAre("soon: not_a_date", "2027-03-01 13:45? time_of_day"));
    EXPECT_THAT(list_remarks(R"({"type":"string","format":"decimal:2"})", {"12,5", "0,125", "7"}),
                ElementsAre("0,125: invalid"));
    EXPECT_THAT(list_remarks(R"({"type":"integer"})", {"007", "7", "0"}),
                ElementsAre("007? shown_code"));
    EXPECT_THAT(list_remarks(R"({"type":"string","enum":["saw"]})", {" saw", "Axe"}),
                ElementsAre("Axe: invalid"));
    EXPECT_THROW(list_remarks(R"({"type":"saw"})", {}), client::RefusedError);
}

}  // namespace

}  // namespace design
