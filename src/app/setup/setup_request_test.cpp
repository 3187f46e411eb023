// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "client/errors.hpp"
#include "setup/fault_tolerance.hpp"
#include "setup/setup_request.hpp"

namespace setup {
namespace {

NewNetwork read_body(const std::string& body) {
    return read_setup_request({}, list_template_offers({}, ""), body);
}

TEST(SetupRequest, nobody_gets_the_university_or_a_template_that_was_not_named) {
    const auto listed = base::write_json(describe_setup_choices({}, list_template_offers({}, "")));
    EXPECT_TRUE(listed.contains(R"("faculty")"));
    EXPECT_FALSE(listed.contains(R"("university")"));
    for (const char* body :
         {R"({"name":"a","token":"t"})", R"({"name":"a","template":"university","token":"t"})"})
        EXPECT_THROW(read_body(body), client::UsageError) << body;
}

TEST(SetupRequest, the_network_is_open_only_on_request) {
    EXPECT_TRUE(read_body(R"({"name":"a","template":"none","token":"t"})").is_closed);
    EXPECT_FALSE(
        read_body(R"({"closed":false,"name":"a","template":"none","token":"t"})").is_closed);
}

TEST(SetupRequest, the_person_becomes_the_only_admin) {
    const auto network = read_body(R"({"name":"Library","template":"none","token":"t"})");
    EXPECT_FALSE(network.founder_remains_admin);
    ASSERT_EQ(network.wallets.size(), 1U);
    EXPECT_THAT(base::write_json(network.wallets.front()), testing::HasSubstr(R"("admin")"));
}

TEST(SetupRequest, a_page_can_choose_only_what_it_was_offered) {
    for (const char* body :
         {"[]", R"({"name":"a"})", R"({"closed":1,"name":"a","token":"t"})",
          R"({"name":"a","template":"own.jot","token":"t"})",
          R"({"name":"a","organisation":{"id":""},"template":"none","token":"t"})"})
        EXPECT_THROW(read_body(body), client::UsageError) << body;
}

TEST(FaultTolerance, four_witnesses_are_the_fewest_that_survive_a_malicious_one) {
    EXPECT_EQ(fault_tolerance(2).offline, 0U);
    EXPECT_EQ(fault_tolerance(3).offline, 1U);
    EXPECT_EQ(fault_tolerance(3).malicious, 0U);
    EXPECT_EQ(fault_tolerance(4).malicious, 1U);
}

}  // namespace
}  // namespace setup
