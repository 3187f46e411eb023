// SPDX-License-Identifier: Apache-2.0
#include "private_data/sweep_pace.hpp"

#include <gtest/gtest.h>

namespace private_data {

TEST(SweepPace, is_fast_until_a_whole_sweep_has_followed_a_change_or_a_pause) {
    SweepPace pace;
    const SweepPace::Inputs changed{.last_final_transaction = {7}};
    for (const base::Time now : {base::Time{1}, base::Time{3'600}}) {
        for (int sweep = 0; sweep < 2; ++sweep) {
            EXPECT_EQ(pace.choose_items(changed, now, 9'000), SweepPace::kFastItems);
            pace.end_sweep();
        }
        EXPECT_EQ(pace.choose_items(changed, now, 9'000), SweepPace::kIdleItemsMin);
    }
}

TEST(SweepPace, an_idle_sweep_takes_half_an_hour_unless_a_fast_one_takes_longer) {
    SweepPace pace;
    EXPECT_EQ(pace.choose_items({}, {1}, 1'000'000), 556U);
    EXPECT_EQ(pace.choose_items({}, {2}, 9'000'000), SweepPace::kFastItems);
}

}  // namespace private_data
