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

TEST(SetupRequest, the_page_offers_the_faculty_in_place_of_the_university_where_it_runs) {
    NewNetwork network;
    for (const int version : {2, 3}) {
        network.protocol_version = version;
        const auto listed =
            base::write_json(describe_setup_choices(network, list_template_offers(network, "")));
        EXPECT_EQ(listed.contains(R"("faculty")"), version == 3);
        EXPECT_EQ(listed.contains(R"("university")"), version == 2);
    }
    EXPECT_EQ(read_body(R"({"name":"Old script","token":"t"})").contracts.built_in()->name,
              "university");
}

TEST(SetupRequest, the_person_becomes_the_only_admin) {
    const auto network = read_body(R"({"closed":true,"name":"Library","token":"t"})");
    EXPECT_TRUE(network.is_closed);
    EXPECT_FALSE(network.founder_remains_admin);
    ASSERT_EQ(network.wallets.size(), 1U);
    EXPECT_THAT(base::write_json(network.wallets.front()), testing::HasSubstr(R"("admin")"));
}

TEST(SetupRequest, a_page_can_choose_only_what_it_was_offered) {
    for (const char* body : {"[]", R"({"name":"a"})", R"({"closed":1,"name":"a","token":"t"})",
                             R"({"name":"a","template":"own.jot","token":"t"})",
                             R"({"name":"a","organisation":{"id":""},"token":"t"})"})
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
