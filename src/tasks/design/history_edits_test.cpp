// SPDX-License-Identifier: Apache-2.0
#include "design/history_edits.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <vector>

#include "client/client.hpp"
#include "design/edited_collection.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "lang/registers/declined_history.hpp"
#include "tables/remark.hpp"
#include "templates/catalog.hpp"
#include "test_node/test_node.hpp"
#include "tests/source_tree.hpp"

namespace design {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

// `contract new --from` has written such tables without a word about their history.
constexpr const char* kForgetfulOffice = R"(contract office version 1;

collection invoices {
    key invoice_no: string(1..64);
    amount?: private decimal(2);
    create, update, delete by clerk;
}

collection guests title "{id} {name}" {
    key id: string(1..64);
    name?: private string(1..100);
    create, update, delete by clerk with reason;
}

collection rooms {
    key id: string(1..64);
    create, update, delete by clerk;
}
)";

std::vector<std::string> list_undecided(const std::string& source) {
    return lang::list_undecided_histories(parse_edited_source(source));
}

TEST(HistoryEdits, the_node_names_a_table_until_an_admin_has_decided) {
    const test_node::TestNode node{{.source = kForgetfulOffice, .users = {}}};
    const auto& admin = node.user("founder");
    const auto request_undecided = [&] {
        return base::write_json(
            client::member_of(admin.node.get("/v1/network"), "undecided_histories"));
    };
    EXPECT_EQ(request_undecided(), R"([{"contract":"office","tables":["invoices","guests"]}])");
    admin.change_register("office", {{"guests", DecideHistory{false}}});
    EXPECT_EQ(request_undecided(), R"([{"contract":"office","tables":["invoices"]}])");
    admin.change_register("office", {{"invoices", DecideHistory{true}}});
    EXPECT_EQ(request_undecided(), "[]");
}

TEST(HistoryEdits, give_a_table_what_a_new_one_has) {
    const auto declined = decline_histories(kForgetfulOffice, {"guests", "invoices"});
    const auto one = decide_history(declined, "guests", {true});
    EXPECT_THAT(one, HasSubstr(R"(collection guests title "{id} {name}", keep history {)"));
    EXPECT_THAT(one, HasSubstr("with reason;\n    erase by admin with reason;\n}"));
    EXPECT_THAT(one, HasSubstr(R"(const TABLES_WITHOUT_HISTORY = "invoices";)"));
    const auto all = decide_history(decide_history(one, "invoices", {true}), "rooms", {true});
    EXPECT_THAT(all, HasSubstr("collection invoices keep history {"));
    EXPECT_THAT(all, Not(HasSubstr("TABLES_WITHOUT_HISTORY")));
    EXPECT_THAT(lang::compile(all).value().warnings, IsEmpty());
    for (const bool is_kept : {true, false})
        EXPECT_THROW(decide_history(all, "guests", {is_kept}), tables::ImportError);
    EXPECT_THROW(decide_history(all, "boats", {true}), tables::ImportError);
}

TEST(HistoryEdits, a_declined_history_changes_neither_code_nor_description) {
    const auto before = lang::compile(kForgetfulOffice).value();
    const auto after = lang::compile(decline_histories(kForgetfulOffice, {"invoices"})).value();
    EXPECT_EQ(after.expansion, before.expansion);
    EXPECT_EQ(after.collections, before.collections);
    EXPECT_EQ(after.description, before.description);
}

TEST(HistoryEdits, a_new_table_lacks_a_history_only_if_its_model_has_declined_one) {
    const Edit edit{"invoices", AddTable{"Boats", "Owner name", true}};
    EXPECT_THAT(apply_edit(kForgetfulOffice, edit), HasSubstr("{owner_name}\", keep history {"));
    const auto declined = apply_edit(decline_histories(kForgetfulOffice, {"invoices"}), edit);
    EXPECT_THAT(declined, Not(HasSubstr("keep history")));
    EXPECT_THAT(list_undecided(declined), ElementsAre("guests"));
}

TEST(HistoryEdits, no_table_of_a_template_waits_for_a_decision_but_a_later_sheet_does) {
    for (const auto& origin : templates::list_built_in())
        for (const auto& file : origin.sources)
            EXPECT_THAT(list_undecided(std::string{file.text}), IsEmpty()) << file.path;
    for (const std::string release : {"62f6275", "6761c5f", "300bb13", "80572ac", "347afac"}) {
        std::istringstream lines{source_tree::read("tests/released/" + release + "/sources.jsonl")};
        for (std::string line; std::getline(lines, line);) {
            const auto released = base::parse_json(line).value();
            const auto file = client::text_of(released, "file");
            if (!file.starts_with("contracts/")) continue;
            EXPECT_THAT(list_undecided(client::text_of(released, "source")), IsEmpty()) << file;
        }
    }
    const auto extended = source_tree::read("tests/contracts/membership_protocol_2.jot") +
                          "collection boats { key id: int; fee?: private int; create by clerk; }";
    EXPECT_THAT(list_undecided(extended), ElementsAre("boats"));
}

}  // namespace

}  // namespace design
