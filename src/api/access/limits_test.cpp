// SPDX-License-Identifier: Apache-2.0
#include "api/access/limits.hpp"

#include <gtest/gtest.h>

namespace api {

namespace {

Request from(const std::string& client, const std::string& method = "GET") {
    Request request;
    request.method = method;
    request.client = client;
    return request;
}

}  // namespace

TEST(Limits, gives_each_address_its_own_budget_and_charges_more_for_a_post) {
    Limits limits{10};
    for (int i = 0; i < 50; ++i) EXPECT_FALSE(limits.charge(from("10.0.0.1"), 0));
    EXPECT_EQ(limits.charge(from("10.0.0.1"), 0), 1);
    EXPECT_FALSE(limits.charge(from("10.0.0.2"), 0));
    for (int i = 0; i < 12; ++i) EXPECT_FALSE(limits.charge(from("10.0.0.3", "POST"), 0));
    EXPECT_TRUE(limits.charge(from("10.0.0.3", "POST"), 0));
    EXPECT_FALSE(limits.charge(from("10.0.0.1"), 100));
    const auto refusal = too_many_requests(7);
    EXPECT_EQ(refusal.status, 429);
    EXPECT_EQ(refusal.headers.at(0), (std::pair<std::string, std::string>{"Retry-After", "7"}));
    Limits none{0};
    for (int i = 0; i < 10'000; ++i) ASSERT_FALSE(none.charge(from("10.0.0.1"), 0));
}

TEST(Limits, counts_the_ipv6_addresses_of_one_subscriber_together) {
    Limits limits{1};
    for (int i = 0; i < 5; ++i)
        EXPECT_FALSE(limits.charge(from("2001:db8:1:2:3:4:5:" + std::to_string(i)), 0));
    EXPECT_TRUE(limits.charge(from("2001:db8:1:2:9:9:9:9"), 0));
    EXPECT_FALSE(limits.charge(from("2001:db8:1:3:9:9:9:9"), 0));
    EXPECT_FALSE(limits.charge(from("::1"), 0));
}

TEST(Limits, remembers_a_limited_number_of_addresses) {
    Limits limits{1};
    for (std::size_t i = 0; i < kAddressesMax + 1; ++i)
        EXPECT_FALSE(limits.charge(from(std::to_string(i)), 0));
    EXPECT_EQ(limits.addresses(), 1U);
    for (std::size_t i = 0; i < kAddressesMax + 1; ++i)
        EXPECT_FALSE(limits.charge(from(std::to_string(i)), 100'000 + static_cast<int>(i)));
    EXPECT_LE(limits.addresses(), kAddressesMax);
}

}  // namespace api
