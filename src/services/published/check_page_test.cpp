// SPDX-License-Identifier: Apache-2.0
#include "published/check_page.hpp"

#include <gtest/gtest.h>

#include <chrono>

namespace published {

using namespace std::chrono_literals;

// Threat: withdrawn-certificate
TEST(CheckPageFiles, are_current_only_for_a_minute_after_a_run_has_begun) {
    const Freshness::Instant began{1h};
    Freshness freshness;
    EXPECT_FALSE(freshness.is_current(began));
    freshness.confirm(began);
    EXPECT_TRUE(freshness.is_current(began + 59s));
    EXPECT_FALSE(freshness.is_current(began + 60s));
    EXPECT_EQ(read_site_file("/missing", "withdrawn.json", false).status, 503);
    EXPECT_EQ(read_site_file("/missing", "withdrawn.json", true).status, 404);
}

TEST(CheckPageFiles, stay_current_across_the_pause_and_the_next_run) {
    EXPECT_EQ(Freshness::pause_after(500ms), 5s);
    for (std::chrono::milliseconds run = 0s; run < 29s; run += 500ms) {
        EXPECT_GE(Freshness::pause_after(run), 1s);
        EXPECT_LT(run + Freshness::pause_after(run) + run, Freshness::kAgeMax);
    }
}

}  // namespace published
