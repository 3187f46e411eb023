// SPDX-License-Identifier: Apache-2.0
// Tests the module `service_accounts` through the API.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "test_node/service_account.hpp"
#include "test_node/test_node.hpp"

namespace service_accounts {

namespace {

using base::Json;
using client::list_of;
using client::text_of;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kAccountsPath = "/v1/service-accounts";

/// Returns the message with which the node refuses a POST, or an empty text.
std::string refusal_of(const test_node::User& user, const std::string& path,
                       const std::string& body = "{}") {
    try {
        user.node.post(path, body);
        return "";
    } catch (const client::RefusedError& error) {
        return error.what();
    }
}

struct ServiceAccounts : testing::Test {
    /// A request with a body is a POST.
    [[nodiscard]] api::Response send(const std::string& key, const std::string& target,
                                     const std::string& body = "") const {
        api::Request request;
        request.set_target(body.empty() ? "GET" : "POST", target);
        request.authorization = "Bearer " + key;
        request.content_type = "application/json";
        request.body = body;
        return node.send(std::move(request));
    }
    [[nodiscard]] int read(const std::string& key) const {
        return send(key, "/v1/private/people").status;
    }
    [[nodiscard]] Json describe_shop() const {
        return list_of(manager.node.get(kAccountsPath), "accounts").at(0);
    }
    void change_wallet(const std::string& members) const {
        manager.submit(R"([{"wallet":")" + shop.wallet + "\"," + members + "}]");
    }

    test_node::TestNode node{
        {.organisations = {{"club", {"founder", "alice", "bob"}}, {"other", {"carol"}}}}};
    const test_node::User& manager = node.user("founder");
    const test_node::ServiceAccount shop =
        add_service_account(manager, "Shop", {"clerk", "reads_people"});
    const std::string shop_path = std::string{kAccountsPath} + '/' + shop.wallet;
    const std::string revocation = shop_path + "/keys/" + shop.key_id + "/revoke";
};

}  // namespace

TEST_F(ServiceAccounts, a_key_reads_with_the_roles_and_the_name_of_its_account) {
    node.user("alice").import_table("people", test_node::make_people_csv(2));
    EXPECT_THAT(base::write_json(describe_shop()), Not(HasSubstr("last_used")));
    EXPECT_THAT(send(shop.key, "/v1/private/people/P0001").body, HasSubstr("Person 1"));
    EXPECT_THAT(base::write_json(manager.node.get("/v1/reads")), HasSubstr("Shop (API)"));
    EXPECT_EQ(client::number_of(list_of(describe_shop(), "keys").at(0), "last_used"),
              node.clock().now().seconds);
    change_wallet(R"("action":"staff.set_roles","give":[],"take":["reads_people"])");
    EXPECT_EQ(read(shop.key), 403);
}

TEST_F(ServiceAccounts, a_new_account_needs_its_roles_and_the_signature_of_a_manager) {
    EXPECT_THAT(refusal_of(manager, kAccountsPath, R"({"name":"Till"})"),
                HasSubstr("can give [clerk, officer, reads_people]"));
    const auto made =
        manager.node.post(kAccountsPath, R"({"name":"Till","roles":["clerk","reads_people"]})");
    EXPECT_THAT(client::texts_of(made, "roles"), ElementsAre("clerk", "reads_people"));
    EXPECT_THAT(send(text_of(made, "key"), "/v1/status").body, HasSubstr("not in the register"));
    const auto listed = list_of(manager.node.get(kAccountsPath), "accounts").at(1);
    manager.submit(base::write_json(client::member_of(listed, "actions")));
    EXPECT_EQ(read(text_of(made, "key")), 200);
}

// Threat: stolen-api-key
TEST_F(ServiceAccounts, a_key_ends_with_its_revocation_its_expiry_its_wallet_or_its_account) {
    const auto expiry = Json::object({{"expires", node.clock().now().seconds + 3'600}});
    const auto second =
        text_of(manager.node.post(shop_path + "/keys", base::write_json(expiry)), "key");
    EXPECT_THAT(refusal_of(manager, shop_path + "/keys"), HasSubstr("at most two"));
    EXPECT_EQ(read(shop.key), 200);
    manager.node.post(revocation, "{}");
    manager.node.post(shop_path + "/confirm", "{}");
    EXPECT_EQ(read(shop.key), 401);
    change_wallet(R"("action":"staff.revoke")");
    EXPECT_EQ(read(second), 401);
    change_wallet(R"("action":"staff.restore")");
    EXPECT_EQ(read(second), 200);
    node.clock().sleep_for(std::chrono::hours{2});
    EXPECT_THAT(send(second, "/v1/status").body, HasSubstr("expired"));
    const auto third = text_of(manager.node.post(shop_path + "/keys", "{}"), "key");
    EXPECT_EQ(read(third), 200);
    EXPECT_EQ(list_of(manager.node.post(shop_path + "/remove", "{}"), "actions").size(), 1U);
    EXPECT_EQ(read(third), 401);
}

TEST_F(ServiceAccounts, a_revocation_stops_the_key_even_if_the_node_cannot_save_it) {
    std::filesystem::create_directories(node.path_of("service_accounts.json.new/obstacle"));
    EXPECT_THAT(refusal_of(manager, revocation), HasSubstr("cannot save"));
    EXPECT_EQ(read(shop.key), 403);
    EXPECT_TRUE(std::filesystem::is_empty(node.path_of("service_accounts.confirmed")));
}

// Threat: account-oversteps
TEST_F(ServiceAccounts, a_key_opens_nothing_while_its_wallet_is_a_manager_or_an_admin) {
    change_wallet(R"("action":"staff.set_manager","manager":true)");
    EXPECT_EQ(send(shop.key, "/v1/reads").status, 403);
    EXPECT_EQ(text_of(describe_shop(), "state"), "privileged");
    change_wallet(R"("action":"staff.set_manager","manager":false)");
    EXPECT_EQ(read(shop.key), 200);
    change_wallet(R"("action":"set_roles","give":["admin"],"take":[])");
    EXPECT_EQ(read(shop.key), 403);
}

TEST_F(ServiceAccounts, only_a_manager_of_this_organisation_sees_and_changes_accounts) {
    for (const auto& path : {std::string{kAccountsPath}, shop_path + "/keys",
                             shop_path + "/confirm", shop_path + "/remove", revocation}) {
        EXPECT_EQ(send(shop.key, path, "{}").status, 403) << path;
        for (const char* name : {"alice", "carol"})
            EXPECT_THAT(refusal_of(node.user(name), path), HasSubstr("Only a confirmed manager"));
    }
    EXPECT_THAT(send(shop.key, kAccountsPath).body, Not(HasSubstr(shop.key_id)));
    EXPECT_TRUE(list_of(node.user("carol").node.get(kAccountsPath), "accounts").empty());
}

TEST_F(ServiceAccounts, bad_input_is_explained_and_saves_nothing) {
    for (const auto& [body, words] : std::vector<std::pair<std::string, std::string>>{
             {"[", "The body must"},
             {R"({"name":"A","role":[]})", "The body must"},
             {R"({"name":" ","roles":[]})", "`name`"},
             {R"({"name":3,"roles":[]})", "`name`"},
             {R"({"name":"a\nb","roles":[]})", "`name`"},
             {R"({"roles":[],"name":")" + std::string(59, 'a') + "\"}", "1 to 58"},
             {R"({"name":"SHOP","roles":[]})", "another name"},
             {R"({"name":"A"})", "can give [clerk, officer, reads_people]"},
             {R"({"name":"A","roles":"clerk"})", "`roles`"},
             {R"({"name":"A","roles":["admin"]})", "cannot be an admin"},
             {R"({"name":"A","roles":["clerc"]})", "[clerk, officer, reads_people]"},
             {R"({"name":"A","roles":[],"expires":1})", "`expires`"},
             {R"({"name":"A","roles":[],"expires":"soon"})", "`expires`"}})
        EXPECT_THAT(refusal_of(manager, kAccountsPath, body), HasSubstr(words)) << body;
    EXPECT_THAT(refusal_of(manager, shop_path + "x/keys"), HasSubstr("no service account"));
    EXPECT_THAT(refusal_of(manager, shop_path + "/keys/x/revoke"), HasSubstr("no API key"));
    EXPECT_EQ(list_of(manager.node.get(kAccountsPath), "accounts").size(), 1U);
    EXPECT_EQ(read("jotkey_"), 401);
    EXPECT_EQ(read(shop.key + '0'), 401);
}

TEST(ServiceAccountsOfANodeWithoutOrganisation, need_an_admin_who_is_a_manager) {
    const std::string body = R"({"name":"Shop","roles":["clerk"]})";
    const test_node::TestNode node{
        {.users = {{"alice", {"clerk"}}}, .organisations = {{"club", {"alice"}}}}};
    EXPECT_THAT(refusal_of(node.user("founder"), kAccountsPath, body),
                HasSubstr("organisation create --own"));
    EXPECT_THAT(refusal_of(node.user("alice"), kAccountsPath, body), HasSubstr("be an admin"));
    node.user("founder").submit(R"([{"action":"set_roles","give":["admin"],"take":[],"wallet":")" +
                                node.user("alice").wallet() + "\"}]");
    EXPECT_EQ(refusal_of(node.user("alice"), kAccountsPath, body), "");
}

}  // namespace service_accounts
