// SPDX-License-Identifier: Apache-2.0
#include "base/bucket.hpp"

#include <gtest/gtest.h>

namespace base {

TEST(Bucket, starts_full_and_then_allows_only_its_rate) {
    Bucket bucket{10, 20, 1'000};
    for (int i = 0; i < 20; ++i) EXPECT_TRUE(bucket.take(1, 1'000));
    EXPECT_FALSE(bucket.take(1, 1'000));
    EXPECT_EQ(bucket.wait_ms(1, 1'000), 100);
    EXPECT_FALSE(bucket.take(1, 1'099));
    EXPECT_TRUE(bucket.take(1, 1'100));
    int taken = 0;
    for (std::int64_t now = 1'100; now <= 11'100; ++now) taken += bucket.take(1, now) ? 1 : 0;
    EXPECT_EQ(taken, 100);
}

TEST(Bucket, removes_the_cost_of_a_request_and_nothing_if_it_refuses) {
    Bucket bucket{1, 10, 0};
    EXPECT_TRUE(bucket.take(8, 0));
    EXPECT_FALSE(bucket.take(3, 0));
    EXPECT_TRUE(bucket.take(2, 0));
    EXPECT_EQ(bucket.wait_ms(5, 0), 5'000);
    EXPECT_FALSE(bucket.full(9'999));
    EXPECT_TRUE(bucket.full(10'000));
}

TEST(Bucket, limits_its_debt_to_the_burst) {
    Bucket bucket{10, 20, 0};
    bucket.overdraw(30, 0);
    EXPECT_EQ(bucket.wait_ms(1, 0), 1'100);
    EXPECT_FALSE(bucket.take(1, 1'000));
    EXPECT_TRUE(bucket.take(1, 1'100));
    for (int i = 0; i < 5; ++i) bucket.overdraw(1'000'000, 1'100);
    EXPECT_EQ(bucket.wait_ms(1, 1'100), 2'100);
    EXPECT_FALSE(bucket.full(5'099));
    EXPECT_TRUE(bucket.full(5'100));
}

TEST(Bucket, stays_within_its_limits_when_the_clock_jumps) {
    Bucket bucket{1'000'000'000, 1'000'000'000, 0};
    EXPECT_TRUE(bucket.take(1'000'000'000, 0));
    EXPECT_FALSE(bucket.take(1, -5'000));
    EXPECT_TRUE(bucket.take(1'000'000'000, INT64_MAX / 2));
    EXPECT_FALSE(bucket.take(1'000'000'000, 0));
}

TEST(Buckets, forgets_full_buckets_first_and_never_has_too_many) {
    Buckets buckets{1, 1};
    ASSERT_TRUE(buckets.of("used", 0).take(1, 0));
    for (int i = 0; i < 10'000; ++i) buckets.of(std::to_string(i), 0);
    EXPECT_FALSE(buckets.of("used", 0).take(1, 0));
    for (int i = 0; i < 10'000; ++i) buckets.of(std::to_string(i), 0).take(1, 0);
    EXPECT_LE(buckets.size(), Buckets::kNamesMax);
}

}  // namespace base
