// SPDX-License-Identifier: Apache-2.0
#include "node/tick.hpp"

#include <gtest/gtest.h>

#include <set>

namespace node {

using namespace std::chrono_literals;

TEST(Tick, is_at_the_start_of_the_second_if_the_node_mines_alone) {
    const std::chrono::system_clock::time_point second{1'700'000'000s};
    EXPECT_EQ(until_next_tick(second, true, 200), 1'000ms);
    EXPECT_EQ(until_next_tick(second + 300ms, true, 200), 700ms);
    EXPECT_EQ(until_next_tick(second + 999'500us, true, 200), 1ms);
}

TEST(Tick, is_at_a_random_moment_of_the_next_second_on_other_nodes) {
    const std::chrono::system_clock::time_point second{1'700'000'000s};
    std::set<std::chrono::milliseconds> moments;
    for (int random = 0; random < 256; ++random)
        moments.insert(until_next_tick(second + 300ms, false, static_cast<unsigned char>(random)));
    EXPECT_EQ(moments.size(), 256U);
    EXPECT_GE(*moments.begin(), 700ms);
    EXPECT_LT(*moments.rbegin(), 1'700ms);
}

}  // namespace node
