// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/wallet_bytes.hpp"

#include <gtest/gtest.h>

#include <string>

#include "base/hash.hpp"

namespace engine {

namespace {

base::WalletId wallet(int number) { return {base::sha256(std::to_string(number))}; }

constexpr std::size_t kMiB = 1 << 20;

}  // namespace

TEST(WalletBytes, finds_the_wallet_with_the_most_bytes) {
    WalletBytes bytes;
    bytes.add(wallet(1), 300);
    bytes.add(wallet(2), 200);
    bytes.add(wallet(2), 200);
    EXPECT_EQ(bytes.largest(), wallet(2));
    EXPECT_EQ(bytes.total(), 700U);
    bytes.remove(wallet(2), 200);
    EXPECT_EQ(bytes.largest(), wallet(1));
    bytes.remove(wallet(1), 300);
    EXPECT_EQ(bytes.of(wallet(1)), 0U);
    EXPECT_EQ(bytes.largest(), wallet(2));
}

TEST(ByteAllowance, allows_8_mib_at_once_and_then_1_mib_per_hour) {
    ByteAllowance allowance;
    base::Time now{1'700'000'000};
    for (int i = 0; i < 8; ++i) {
        ASSERT_TRUE(allowance.covers(wallet(1), kMiB, now));
        allowance.spend(wallet(1), kMiB, now);
    }
    EXPECT_FALSE(allowance.covers(wallet(1), 100, now));
    EXPECT_TRUE(allowance.covers(wallet(2), kMiB, now));
    now.seconds += 1'800;
    EXPECT_FALSE(allowance.covers(wallet(1), kMiB, now));
    now.seconds += 1'900;
    EXPECT_TRUE(allowance.covers(wallet(1), kMiB, now));
    now.seconds += 1'000'000;
    EXPECT_FALSE(allowance.covers(wallet(1), 9 * kMiB, now)) << "it never exceeds 8 MiB";
}

}  // namespace engine
