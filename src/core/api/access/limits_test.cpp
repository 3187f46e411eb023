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

std::optional<std::int64_t> charge(Limits& limits, const Request& request, std::int64_t now_ms) {
    return limits.charge(request, cost_of(request, request.body.size()), now_ms);
}

}  // namespace

TEST(Limits, charges_a_batch_for_its_bytes_even_with_a_low_rate) {
    auto batch = from("10.0.0.1", "POST");
    batch.set_target("POST", "/v1/%62atches");
    EXPECT_EQ(cost_of(batch, 1'000), kCommandCost);
    EXPECT_EQ(cost_of(batch, 512 << 10), kCommandCost + 8);
    Limits limits{1};
    batch.body.resize(256 << 10);
    EXPECT_FALSE(charge(limits, batch, 0));
    EXPECT_EQ(charge(limits, batch, 0), 7);  // 3 s for the debt, and 4 s as for any command
    EXPECT_FALSE(charge(limits, batch, 7'000));
}

TEST(Limits, gives_each_address_its_own_budget_and_charges_more_for_a_post) {
    Limits limits{10};
    for (int i = 0; i < 50; ++i) EXPECT_FALSE(charge(limits, from("10.0.0.1"), 0));
    EXPECT_EQ(charge(limits, from("10.0.0.1"), 0), 1);
    EXPECT_FALSE(charge(limits, from("10.0.0.2"), 0));
    for (int i = 0; i < 12; ++i) EXPECT_FALSE(charge(limits, from("10.0.0.3", "POST"), 0));
    EXPECT_TRUE(charge(limits, from("10.0.0.3", "POST"), 0));
    EXPECT_FALSE(charge(limits, from("10.0.0.1"), 100));
    const auto refusal = too_many_requests(7);
    EXPECT_EQ(refusal.status, 429);
    EXPECT_EQ(refusal.headers.at(0), (std::pair<std::string, std::string>{"Retry-After", "7"}));
    Limits none{0};
    for (int i = 0; i < 10'000; ++i) ASSERT_FALSE(charge(none, from("10.0.0.1"), 0));
}

TEST(Limits, counts_the_ipv6_addresses_of_one_subscriber_together) {
    Limits limits{1};
    for (int i = 0; i < 5; ++i)
        EXPECT_FALSE(charge(limits, from("2001:db8:1:2:3:4:5:" + std::to_string(i)), 0));
    EXPECT_TRUE(charge(limits, from("2001:db8:1:2:9:9:9:9"), 0));
    EXPECT_FALSE(charge(limits, from("2001:db8:1:3:9:9:9:9"), 0));
    EXPECT_FALSE(charge(limits, from("::1"), 0));
}

TEST(Limits, remembers_a_limited_number_of_addresses) {
    Limits limits{1};
    for (std::size_t i = 0; i < kAddressesMax + 1; ++i)
        EXPECT_FALSE(charge(limits, from(std::to_string(i)), 0));
    EXPECT_EQ(limits.addresses(), 1U);
    for (std::size_t i = 0; i < kAddressesMax + 1; ++i)
        EXPECT_FALSE(charge(limits, from(std::to_string(i)), 100'000 + static_cast<int>(i)));
    EXPECT_LE(limits.addresses(), kAddressesMax);
}

}  // namespace api
