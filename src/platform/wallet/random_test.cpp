// SPDX-License-Identifier: Apache-2.0
#include "wallet/random.hpp"

#include <gtest/gtest.h>

namespace {

TEST(RandomBytes, differ_in_each_call) {
    EXPECT_EQ(wallet::random_bytes(0), "");
    EXPECT_EQ(wallet::random_bytes(32).size(), 32U);
    EXPECT_NE(wallet::random_bytes(32), wallet::random_bytes(32));
}

}  // namespace
