// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/own_organisation.hpp"
#include "client/organisations/role_changes.hpp"
#include "client/organisations/staff.hpp"
#include "test_node/test_node.hpp"

namespace client {
namespace {

using test_node::TestNode;
using test_node::User;
using testing::ElementsAre;

void accept_offer(const User& admin) {
    admin.submit(base::write_json(plan_own_organisation(admin.node, admin.key)));
}

void expect_no_offer(const User& user, const std::string& reason) {
    EXPECT_THAT([&] { plan_own_organisation(user.node, user.key); },
                testing::ThrowsMessage<RefusedError>(testing::HasSubstr(reason)));
}

void give_as_founder(const TestNode& node, const std::string& name, const RoleSet& roles) {
    const auto action = make_roles_action("set_roles", node.user(name).wallet(), {roles, {}});
    node.user("founder").submit('[' + base::write_json(action) + ']');
}

TEST(OwnOrganisation, everybody_keeps_their_roles_and_values_if_the_admin_runs_the_node) {
    test_node::Register wanted;
    wanted.source.insert(wanted.source.rfind('}'), "read name by trainee;\n");
    wanted.users["carol"] = {"trainee"};
    const TestNode node{wanted};
    const auto& founder = node.user("founder");
    node.user("alice").import_table("people", test_node::make_people_csv(3));
    const auto describe = [&](const std::string& name) {
        const auto& user = node.user(name);
        return base::write_json(member_of(request_own_wallet(user.node, user.key), "roles")) +
               user.export_table("people");
    };
    const auto before = describe("founder") + describe("alice") + describe("carol");

    accept_offer(founder);
    EXPECT_EQ(describe("founder") + describe("alice") + describe("carol"), before);
    EXPECT_TRUE(is_manager_of("office", request_own_wallet(founder.node, founder.key)));
    EXPECT_THAT(texts_of(request_organisation(founder.node, "office"), "roles"),
                ElementsAre("clerk", "officer", "reads_people", "trainee"));
    node.user("alice").import_table("people", test_node::make_people_csv(4));
    EXPECT_THAT(describe("carol"), testing::HasSubstr("Person 4"));
    expect_no_offer(founder, "belongs to an organisation already");
}

TEST(OwnOrganisation, more_roles_are_granted_than_one_action_takes) {
    test_node::Register wanted;
    for (int number = 0; number < 16; ++number)
        wanted.users["carol"].insert("desk_" + std::to_string(number));
    const TestNode node{wanted};
    const auto& founder = node.user("founder");
    accept_offer(founder);
    EXPECT_THAT(texts_of(request_organisation(founder.node, "office"), "roles"),
                testing::SizeIs(19));
}

TEST(OwnOrganisation, the_only_admin_still_takes_a_new_role_in_one_step) {
    const TestNode node;
    const auto& founder = node.user("founder");
    accept_offer(founder);
    const auto plan_taking = [&](const std::string& role) {
        RoleDifference difference{{role}, {}};
        return plan_staff_actions({}, founder.node, request_own_wallet(founder.node, founder.key),
                                  founder.key, difference);
    };
    founder.submit(base::write_json(plan_taking("reads_boats")));
    EXPECT_THAT(texts_of(request_own_wallet(founder.node, founder.key), "roles"),
                testing::Contains("reads_boats"));
    give_as_founder(node, "alice", {"admin"});
    EXPECT_EQ(plan_taking("cashier").size(), 1U);
}

TEST(OwnOrganisation, several_admins_approve_it_and_keep_the_node) {
    const TestNode node;
    const auto& founder = node.user("founder");
    expect_no_offer(node.user("alice"), "Only an admin");
    give_as_founder(node, "alice", {"admin"});
    expect_no_offer(founder, "the other admins would lose");

    const auto& alice = node.user("alice");
    const auto actions = base::write_json(plan_own_organisation(alice.node, alice.key));
    const auto change =
        text_of(alice.submit(R"([{"action":"propose_change","actions":)" + actions + "}]"), "id");
    founder.submit(R"([{"action":"approve_change","change":")" + change + R"("}])");
    EXPECT_THAT(texts_of(request_organisation(founder.node, "office"), "roles"),
                ElementsAre("clerk", "reads_people"));
    EXPECT_EQ(organisation_of(request_own_wallet(founder.node, founder.key)), "");
}

TEST(OwnOrganisation, it_takes_a_free_id) {
    const TestNode node{{.organisations = {{"office", {"bob"}}}}};
    const auto& founder = node.user("founder");
    accept_offer(founder);
    EXPECT_EQ(organisation_of(request_own_wallet(founder.node, founder.key)), "office_2");
}

TEST(OwnOrganisation, values_that_only_staff_could_read_are_an_obstacle) {
    const TestNode node{{.source = R"(contract files version 1;
        collection cases owned { key id: string(1..9); note: private(owner) text; create by clerk; }
    )"}};
    expect_no_offer(node.user("founder"), "within each organisation");
}

}  // namespace
}  // namespace client
