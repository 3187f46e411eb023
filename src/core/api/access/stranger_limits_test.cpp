// SPDX-License-Identifier: Apache-2.0
#include "api/access/stranger_limits.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace api {

// Threat: published-flood
TEST(StrangerLimits, each_address_and_all_together_have_a_budget) {
    StrangerLimits limits{200};
    const auto count_served = [&](const std::string& address, std::int64_t now_ms) {
        const Request request{"GET", "/published/a/b", "", "", address, ""};
        int served = 0;
        for (int sent = 0; sent < 1'000; ++sent)
            if (!limits.charge(request, now_ms)) ++served;
        return served;
    };
    for (int host = 1; host <= 5; ++host)
        EXPECT_EQ(count_served("192.0.2." + std::to_string(host), 0), 100);
    EXPECT_EQ(count_served("192.0.2.6", 0), 0);
    EXPECT_EQ(count_served("192.0.2.1", 1'000), 20);
}

// Threat: published-flood
TEST(StrangerLimits, few_requests_wait_even_without_a_rate) {
    StrangerLimits limits{0};
    std::vector<StrangerLimits::Slot> slots(StrangerLimits::kWaitingMax);
    for (auto& slot : slots) slot = limits.take_slot().value();
    EXPECT_FALSE(limits.take_slot().has_value());
    slots.back() = slots.front();  // a copy does not count
    EXPECT_TRUE(limits.take_slot().has_value());
}

}  // namespace api
