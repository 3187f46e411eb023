// SPDX-License-Identifier: Apache-2.0
// Registers that only protocol version 4 has room for.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "api/contracts/contract_reviews.hpp"
#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/contracts/upload_plan.hpp"
#include "client/errors.hpp"
#include "client/transactions.hpp"
#include "contract/parts.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using base::Json;
using testing::HasSubstr;
using testing::ThrowsMessage;

/// Each table refers to the one before it, and has five private columns with German labels.
std::string write_office_source(int tables) {
    std::string source = "contract office version 1;\n";
    for (int table = 0; table < tables; ++table) {
        source += fmt::format("collection t{0}s singular t{0}, keep history {{\n"
                              "    key id: string(1..9);\n",
                              table);
        if (table > 0) source += fmt::format("    parent?: ref t{}s;\n", table - 1);
        std::string labels;
        for (int column = 0; column < 5; ++column) {
            source += fmt::format("    c{}?: private string(1..40);\n", column);
            labels += fmt::format("    t{0}s.c{1}: \"Spalte {1} von {0}\";\n", table, column);
        }
        source += "    create, update, delete, erase;\n}\nlabels \"de\" {\n" + labels + "}\n";
    }
    return source;
}

Edit make_office_edit(const char* members) { return parse_edit(base::parse_json(members).value()); }

class Office {
  public:
    explicit Office(int tables, std::int64_t protocol_version = 4)
        : node{{.source = write_office_source(tables),
                .users = {{"bob", {}}},
                .protocol_version = protocol_version}} {}

    [[nodiscard]] client::Source compile_next(const std::vector<Edit>& edits) const {
        const auto text =
            edit_source(client::text_of(admin.node.get("/v1/contracts/office"), "source"), edits);
        return {"", text, lang::compile(text).value()};
    }
    [[nodiscard]] lang::ContractParts split(const client::Source& source) const {
        const auto draft = client::ComparedContract{admin.node, source}.draft;
        return {draft.payload, draft.functions, draft.source};
    }
    [[nodiscard]] Json::Array plan(const lang::ContractParts& parts) const {
        return client::plan_uploads(admin.node, admin.wallet(), parts);
    }
    /// Makes bob an admin, proposes the token, and returns what the node tells him about it.
    [[nodiscard]] std::string review(Json payload) const {
        const auto& bob = node.user("bob");
        admin.submit(R"([{"action":"set_roles","give":["admin"],"take":[],"wallet":")" +
                     bob.wallet() + R"("}])");
        payload.set("iat", 0);
        const auto token =
            jose::sign_token(admin.key, jose::Typ::contract, base::write_json(payload));
        admin.submit(R"([{"action":"propose_change","actions":[{"action":"contract.register",)"
                     R"("token":")" +
                     token + R"("}]}])");
        return base::write_json(bob.node.get("/v1/attention"));
    }
    void upload(const Json::Array& actions) const {
        for (const Json& action : actions) admin.submit(base::write_json(Json::Array(1, action)));
    }

    test_node::TestNode node;
    const test_node::User& admin = node.user("founder");
    const Edit new_column =
        make_office_edit(R"({"verb":"add","collection":"t1s","label":"Contact","type":"email"})");
};

}  // namespace

TEST(LargeRegister, has_more_tables_actions_and_roles_than_a_whole_contract) {
    const Office office{18};
    const auto& admin = office.admin;
    admin.import_table("t16s", "id,c0\nA,first");
    admin.import_table("t17s", "id,parent,c4\nB,A,last");
    EXPECT_THAT(admin.export_table("t17s", {"id", "parent", "c4"}), HasSubstr("B,A,last"));
    const auto contract = admin.node.get("/v1/contracts/office");
    EXPECT_EQ(client::text_of(contract, "source"), write_office_source(18));
    EXPECT_GT(client::list_of(contract, "functions").size(), 64U);
    EXPECT_THAT(base::write_json(admin.node.get("/v1/registers/office?language=de")),
                HasSubstr("Spalte 4 von 17"));

    const auto one = client::list_of(admin.node.get("/v1/contracts?collection=t3s"), "contracts");
    EXPECT_EQ(client::members_of(client::member_of(one.at(0), "collections")).size(), 1U);
    EXPECT_EQ(admin.node.get("/v1/functions/create_t3?source=false").find("source"), nullptr);
    EXPECT_EQ(client::text_of(admin.node.get("/v1/functions/create_t3"), "source"),
              write_office_source(18));
}

TEST(LargeRegister, says_in_protocol_version_3_that_version_4_has_room) {
    EXPECT_THAT([] { Office(18, 3); },
                ThrowsMessage<client::RefusedError>(HasSubstr("--protocol-version 4")));
}

TEST(LargeRegister, uploads_only_the_table_that_has_changed) {
    const Office office{4};
    const auto next = office.compile_next({office.new_column});
    std::vector<std::string> uploaded;
    for (const Json& action : office.plan(office.split(next))) {
        const Json& part = *action.find("part");
        if (part.find("image")) uploaded.push_back(client::text_of(part, "name"));
        for (const auto& table : base::loose::members_or_none(part, "collections"))
            uploaded.push_back(table.name);
    }
    EXPECT_THAT(uploaded, testing::Each(HasSubstr("t1")));
    EXPECT_THAT(uploaded, testing::IsSupersetOf({"t1s", "create_t1", "update_t1"}));

    office.admin.register_source(next.text);
    EXPECT_EQ(client::number_of(office.admin.node.get("/v1/functions/create_t0"), "version"), 1);
    EXPECT_EQ(client::number_of(office.admin.node.get("/v1/functions/create_t1"), "version"), 2);
    EXPECT_THAT(
        client::list_of(office.admin.node.get("/v1/uploads/" + office.admin.wallet()), "parts"),
        testing::IsEmpty());
}

TEST(LargeRegister, continues_an_interrupted_upload_until_it_is_too_old) {
    Office office{2};
    const auto parts = office.split(office.compile_next({office.new_column}));
    const auto all = office.plan(parts);
    office.upload({all.at(0), all.at(1)});
    EXPECT_EQ(office.plan(parts), Json::Array(all.begin() + 2, all.end()));
    office.node.clock().sleep_for(std::chrono::days{16});
    EXPECT_EQ(office.plan(parts), all);
}

TEST(LargeRegister, shows_the_other_admin_only_what_changes) {
    const Office office{3};
    const auto parts = office.split(office.compile_next({office.new_column}));
    office.upload(office.plan(parts));
    const auto review = office.review(parts.token);
    EXPECT_THAT(review, HasSubstr(R"("verified":true)"));
    EXPECT_THAT(review, HasSubstr("contact"));
    EXPECT_THAT(review, testing::Not(HasSubstr("t2")));
}

TEST(LargeRegister, warns_the_other_admin_of_a_missing_part) {
    const Office office{2};
    const auto parts = office.split(office.compile_next({office.new_column}));
    auto uploads = office.plan(parts);
    uploads.pop_back();
    office.upload(uploads);
    EXPECT_THAT(office.review(parts.token), HasSubstr("contract_incomplete"));
}

// A statement reads a table from its own part, in which the joined contract hides this offset.
TEST(LargeRegister, does_not_verify_parts_that_only_join_to_the_right_description) {
    const Office office{2};
    auto parts = office.split(office.compile_next({office.new_column}));
    auto& last = parts.description_parts.back().part;
    last.find_mutable("description")->set("compiler", 1);
    parts.token.find_mutable("parts")->array()->back() = contract::identify_part(last);
    office.upload(office.plan(parts));
    EXPECT_THAT(office.review(parts.token), HasSubstr("contract_unverified"));
}

TEST(LargeRegister, checks_an_email_address_and_keeps_tables_in_groups) {
    const Office office{2};
    const auto set_group = [](const char* name) { return Edit{"t0s", SetGroup{name}}; };
    const auto describe = [&] { return base::write_json(office.admin.node.get("/v1/registers")); };
    office.admin.change_register("office", {office.new_column, set_group("Archive")});
    const auto rows = office.admin.import_table("t1s", "id,contact\nA,ada@example.org\nB,ada");
    EXPECT_THAT(rows.at(1).fault.value().message, HasSubstr("an e-mail address"));
    EXPECT_THAT(office.admin.export_table("t1s"), HasSubstr("ada@example.org"));
    EXPECT_THAT(describe(), HasSubstr(R"("menu_group":"Archive")"));
    office.admin.change_register("office", {set_group("Old \"files\"")});
    EXPECT_THAT(describe(), HasSubstr(R"("menu_group":"Old \"files\"")"));
    office.admin.change_register("office", {set_group("")});
    EXPECT_THAT(describe(), testing::Not(HasSubstr("menu_group")));
}

}  // namespace design
