// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/errors.hpp"
#include "client/node_fixture.hpp"
#include "client/organisations/role_changes.hpp"
#include "client/organisations/staff_admission.hpp"

namespace client {
namespace {

using testing::ElementsAre;

TEST(RoleChanges, a_list_replaces_the_roles_and_a_difference_keeps_the_others) {
    const RoleSet present{"clerk", "miner"};
    const auto listed = find_role_difference({{"clerk", "witness"}, {}, {}}, present);
    EXPECT_THAT(listed.give, ElementsAre("witness"));
    EXPECT_THAT(listed.take, ElementsAre("miner"));
    const auto changed = find_role_difference({{}, {"clerk", "witness"}, {"admin"}}, present);
    EXPECT_THAT(changed.give, ElementsAre("witness"));
    EXPECT_THAT(changed.take, ElementsAre());
    RoleRequest none;
    none.none = true;
    EXPECT_EQ(find_role_difference(none, present).take, present);
}

TEST(RoleChanges, an_empty_or_contradictory_request_is_refused) {
    EXPECT_THROW(find_role_difference({}, {"clerk"}), UsageError);
    EXPECT_THROW(find_role_difference({{"clerk"}, {"miner"}, {}}, {}), UsageError);
}

TEST(StaffAdmission, a_registered_wallet_keeps_the_roles_that_its_organisation_may_give) {
    FakeNode fake;
    JoinToken request;
    request.token = "t";
    fake.answers["/v1/wallets/" + base::text(request.applicant.key)] =
        R"({"id":"w","roles":["clerk","judge"]})";
    const auto organisation = *base::parse_json(R"({"roles":["buyer","clerk"]})");
    EXPECT_EQ(base::write_json(plan_staff_admission(fake.node, request, organisation, {}, true)),
              R"([{"action":"staff.add","roles":["clerk"],"token":"t"},)"
              R"({"action":"staff.set_manager","manager":true,"wallet":"w"}])");
    const std::vector<std::string> roles{"miner"};
    EXPECT_THROW(plan_staff_admission(fake.node, request, organisation, roles, false), UsageError);
}

}  // namespace
}  // namespace client
