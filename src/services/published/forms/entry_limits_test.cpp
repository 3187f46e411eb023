// SPDX-License-Identifier: Apache-2.0
#include "published/forms/entry_limits.hpp"

#include <gtest/gtest.h>

namespace published {

// Threat: published-flood
TEST(EntryLimits, give_each_address_a_quarter_of_the_rate_in_an_hour) {
    EntryLimits limits{200};
    for (int i = 0; i < 50; ++i) ASSERT_TRUE(limits.take("2001:db8::1", 0));
    EXPECT_FALSE(limits.take("2001:db8::2", 71'999));
    EXPECT_TRUE(limits.take("192.0.2.1", 71'999));
    EXPECT_TRUE(limits.take("2001:db8::1", 72'000));
    EXPECT_FALSE(limits.take("2001:db8::1", 72'000));
}

}  // namespace published
