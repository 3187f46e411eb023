// SPDX-License-Identifier: Apache-2.0
#include "swarm/connection_limits.hpp"

#include <gtest/gtest.h>

namespace swarm {

TEST(ConnectionLimits, limits_the_connections_of_each_address) {
    ConnectionLimits limits{2};
    EXPECT_TRUE(limits.add({1}, "10.0.0.1"));
    EXPECT_TRUE(limits.add({2}, "10.0.0.1"));
    EXPECT_FALSE(limits.add({3}, "10.0.0.1"));
    EXPECT_TRUE(limits.add({4}, "10.0.0.2"));
    limits.remove({3});  // was not counted
    EXPECT_FALSE(limits.add({5}, "10.0.0.1"));
    limits.remove({1});
    EXPECT_TRUE(limits.add({6}, "10.0.0.1"));
}

TEST(ConnectionLimits, does_not_count_exempt_connections) {
    ConnectionLimits limits{1};
    EXPECT_TRUE(limits.add({1}, "10.0.0.1"));
    limits.exempt({1});
    EXPECT_TRUE(limits.add({2}, "10.0.0.1"));
    limits.exempt({1});
    limits.remove({1});  // was no longer counted
    EXPECT_FALSE(limits.add({3}, "10.0.0.1"));
    EXPECT_EQ(limits.count("10.0.0.1"), 1U);
    limits.remove({2});
    EXPECT_EQ(limits.count("10.0.0.1"), 0U);
}

}  // namespace swarm
