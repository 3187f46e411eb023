// SPDX-License-Identifier: Apache-2.0
#include "os/random.hpp"

#include <gtest/gtest.h>

namespace {

TEST(RandomBytes, differ_in_each_call) {
    EXPECT_EQ(os::random_bytes(0), "");
    EXPECT_EQ(os::random_bytes(32).size(), 32U);
    EXPECT_NE(os::random_bytes(32), os::random_bytes(32));
}

}  // namespace
