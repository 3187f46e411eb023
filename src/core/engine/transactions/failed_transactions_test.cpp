// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/failed_transactions.hpp"

#include <gtest/gtest.h>

namespace engine {

namespace {

base::EntryId failed_id(std::size_t number) { return {base::sha256(std::to_string(number))}; }

}  // namespace

TEST(FailedTransactions, forgets_an_id_after_some_time_or_on_a_new_tip) {
    FailedTransactions failed;
    failed.add(failed_id(1), {100});
    EXPECT_FALSE(failed.contains(failed_id(2), {100}));
    EXPECT_TRUE(failed.contains(failed_id(1), {99 + FailedTransactions::kRetrySeconds}));
    EXPECT_FALSE(failed.contains(failed_id(1), {100 + FailedTransactions::kRetrySeconds}));
    failed.tip_changed();
    EXPECT_FALSE(failed.contains(failed_id(1), {100}));
}

TEST(FailedTransactions, keeps_a_limited_number_of_ids) {
    FailedTransactions failed;
    for (std::size_t i = 0; i < FailedTransactions::kIdsMax; ++i) failed.add(failed_id(i), {100});
    EXPECT_TRUE(failed.contains(failed_id(0), {100}));
    failed.add(failed_id(FailedTransactions::kIdsMax), {100});
    EXPECT_FALSE(failed.contains(failed_id(0), {100}));
    EXPECT_TRUE(failed.contains(failed_id(FailedTransactions::kIdsMax), {100}));
}

TEST(FailedTransactions, gives_each_wallet_its_own_allowance_of_gas) {
    const base::WalletId alice{base::sha256("alice")};
    const base::WalletId bob{base::sha256("bob")};
    FailedTransactions failed;
    failed.charge(alice, FailedTransactions::kGasBurst, {100});
    EXPECT_FALSE(failed.may_execute(alice, {100}));
    EXPECT_TRUE(failed.may_execute(bob, {100}));
    EXPECT_TRUE(failed.may_execute(alice, {101}));
}

}  // namespace engine
