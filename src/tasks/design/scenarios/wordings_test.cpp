// SPDX-License-Identifier: Apache-2.0
// Changes a register whose columns the wordings of letters use.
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
    derived total = sum(items.amount by bill);
    create, update by clerk;
}
collection items {
    key id: int; bill: ref bills; amount: int; what?: string(1..99);
    create by clerk;
}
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
    void apply(Edits edits) {
        source = edit(edits).text;
        admin.register_source(source);
        ++version;
    }

    test_node::TestNode node{
        {kBillsAndPayersSource, {{"alice", {"document_editor"}}, {"bob", {}}}}};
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
