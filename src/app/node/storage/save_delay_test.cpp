// SPDX-License-Identifier: Apache-2.0
#include "node/storage/save_delay.hpp"

#include <gtest/gtest.h>

namespace node {

TEST(SaveDelay, small_blocks_share_a_save_and_later_ones_do_not_postpone_it) {
    const SaveDelay::Clock::time_point start;
    const auto due = start + SaveDelay::kTimeMax;
    const auto earlier = due - std::chrono::milliseconds{1};
    SaveDelay delay;
    EXPECT_FALSE(delay.take(due));
    delay.add(1'000, start);
    delay.add(1'000, earlier);
    EXPECT_FALSE(delay.take(earlier));
    EXPECT_TRUE(delay.take(due));
    EXPECT_FALSE(delay.take(due + SaveDelay::kTimeMax));
}

TEST(SaveDelay, many_bytes_are_saved_at_once) {
    const SaveDelay::Clock::time_point now;
    SaveDelay delay;
    delay.add(SaveDelay::kBytesMax - 1, now);
    EXPECT_FALSE(delay.take(now));
    delay.add(1, now);
    EXPECT_TRUE(delay.take(now));
    delay.add(1, now);
    EXPECT_FALSE(delay.take(now));
}

}  // namespace node
