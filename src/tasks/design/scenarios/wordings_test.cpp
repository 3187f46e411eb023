// SPDX-License-Identifier: Apache-2.0
// Changes a register whose columns the wordings of letters and the buttons use.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/changes/compared_contract.hpp"
#include "client/contracts/contract_registration.hpp"
#include "lang/compiler.hpp"
#include "templates/catalog.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

constexpr const char* kBillsAndPayersSource = R"(contract billing version 1;
collection payers keep history {
    key id: int; name?: private string(1..99); town?: private string(1..99); fax?: string(1..99);
    create, update, erase by clerk;
}
collection bills {
    key id: int; payer?: ref payers; due?: date; fax?: string(1..99);
    state?: string("open", "sent", "paid"); kind?: string("plain", "urgent");
    derived total = sum(items.amount by bill);
    create, update by clerk;
}
collection items {
    key id: int; bill: ref bills; amount: int; what?: string(1..99);
    create by clerk;
}
view "Due" = bills where exists(id);
)";

struct BillingLetters : testing::Test {
    using Edits = std::initializer_list<std::pair<std::string_view, std::string_view>>;

    BillingLetters() {
        const auto& documents = templates::find_built_in("documents")->sources.front();
        admin.register_source(std::string{documents.text});
        node.user("alice").submit(R"([
            {"action":"create_document_wording","record":{"id":"a","subject":"bills","locale":"de",
             "name":"Reminder","addressee":"{payer.name}\n{payer.town?}","letterhead":"{@logo}",
             "wording":"\\{fax\\} \\\\{due} {items.bill:amount,what?} *{total}*"}},
            {"action":"create_document_wording","record":{"id":"b","subject":"payers","locale":"de",
             "name":"Hello","wording":"{name}{}{?}{:}{.:,}{gone.fax}{"}}])");
    }
    [[nodiscard]] client::Source edit(Edits edits) const {
        auto text = lang::with_version(source, version + 1);
        for (const auto& [from, to] : edits) text.replace(text.find(from), from.size(), to);
        return {"", text, lang::compile(text).value()};
    }
    /// Returns the column, the table and the wordings of each warning.
    [[nodiscard]] std::vector<std::string> warn(Edits edits) const {
        std::vector<std::string> warnings;
        const client::ComparedContract compared{admin.node, edit(edits)};
        for (const auto& [code, text, values, wording] : compared.difference.sentences)
            if (code == "wording.loses_column")
                warnings.push_back(values[1].text + '.' + values[0].text + ' ' + values[2].text);
        return warnings;
    }
    /// Returns the first sentence of each warning.
    [[nodiscard]] std::string warn_of_buttons(Edits edits) const {
        std::string warnings;
        for (const auto& one :
             client::ComparedContract{admin.node, edit(edits)}.difference.sentences)
            if (one.code.starts_with("button."))
                warnings += one.text.substr(0, one.text.find('.') + 1);
        return warnings;
    }
    void add_button(const char* name, const char* steps) const {
        const auto record = base::Json::object(
            {{"id", name}, {"name", name}, {"steps", steps}, {"subject", "bills"}});
        node.user("alice").submit(R"([{"action":"create_record_button","record":)" +
                                  base::write_json(record) + "}]");
    }
    void apply(Edits edits) {
        source = edit(edits).text;
        admin.register_source(source);
        ++version;
    }

    test_node::TestNode node{
        {kBillsAndPayersSource, {{"alice", {"button_editor", "document_editor"}}, {"bob", {}}}}};
    const test_node::User& admin = node.user("founder");
    std::string source = kBillsAndPayersSource;
    int version = 1;
};

}  // namespace

TEST_F(BillingLetters, each_way_in_which_a_wording_uses_a_removed_column_gives_a_warning) {
    using testing::ElementsAre;
    EXPECT_THAT(warn({{"name?: private string(1..99)", "removed name"}}),
                ElementsAre(R"(payers.name "Hello", "Reminder")"));
    EXPECT_THAT(warn({{"payer?: ref payers; due?: date", "removed payer, due"},
                      {"derived total = sum(items.amount by bill);", ""},
                      {"what?: string(1..99)", "removed what"}}),
                ElementsAre(R"(bills.due "Reminder")", R"(bills.payer "Reminder")",
                            R"(bills.total "Reminder")", R"(items.what "Reminder")"));
    const std::pair<std::string_view, std::string_view> fax{"fax?: string(1..99)", "removed fax"};
    EXPECT_THAT(warn({fax, fax}), ElementsAre());
}

TEST_F(BillingLetters, a_wording_follows_a_rename_until_the_column_is_removed) {
    const std::string_view renamed = "city?: private string(1..99) was town";
    EXPECT_THAT(warn({{"town?: private string(1..99)", renamed}}), testing::IsEmpty());
    apply({{"town?: private string(1..99)", renamed}});
    EXPECT_THAT(warn({{renamed, "removed city, town"}}),
                testing::ElementsAre(R"(payers.city "Reminder")"));
    apply({{renamed, "removed city, town"}});
    EXPECT_THAT(warn({}), testing::IsEmpty());
}

TEST_F(BillingLetters, a_removed_column_choice_or_view_names_the_buttons_that_use_it) {
    admin.register_source(std::string{templates::find_built_in("buttons")->sources.front().text});
    add_button("Send",
               R"json({"set":[{"column":"state","formula":"\"sent\""}],"add":[{"table":"items",
        "reference":"bill","set":[{"column":"amount","formula":
            "if(exists(payer.town), count(items by bill where exists(what)), 0)"}]}],
        "when":{"view":"Due","filters":[{"member":"kind","oneOf":["urgent"]}]}})json");
    add_button("Broken", R"({"set":[{"column":7,"formula":"(("}],"add":3,"when":[]})");
    EXPECT_EQ(warn_of_buttons({{"town?: private string(1..99)", "removed town"}}),
              R"(The column town of payers is used by these buttons: "Send".)");
    EXPECT_EQ(warn_of_buttons({{"what?: string(1..99)", "removed what"}}),
              R"(The column what of items is used by these buttons: "Send".)");
    EXPECT_EQ(warn_of_buttons({{R"(kind?: string("plain", "urgent"))", "removed kind"}}),
              R"(The column kind of bills is used by these buttons: "Send".)");
    EXPECT_EQ(
        warn_of_buttons({{R"("sent", )", ""}}),
        R"(The column state of bills no longer offers "sent", which these buttons use: "Send".)");
    EXPECT_EQ(warn_of_buttons({{R"(view "Due")", R"(view "All")"}}),
              R"(The view "Due" is the condition of these buttons: "Send".)");
    EXPECT_EQ(warn_of_buttons({{R"(, "paid")", ""}, {"due?: date", "removed due"}}), "");
}

TEST_F(BillingLetters, an_admin_who_approves_the_removal_gets_the_warning_too) {
    admin.submit(R"([{"action":"set_roles","give":["admin"],"take":[],"wallet":")" +
                 node.user("bob").wallet() + R"("}])");
    const auto next = edit({{"due?: date", "removed due"}});
    const auto change = client::upload_contract(admin.node, admin.key, next, {admin.node, next});
    admin.submit(R"([{"action":"propose_change","actions":)" + base::write_json(change) + "}]");
    EXPECT_THAT(base::write_json(node.user("bob").node.get("/v1/attention")),
                testing::HasSubstr("The column due of bills is used in these wordings"));
}

}  // namespace design
