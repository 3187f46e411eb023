// SPDX-License-Identifier: Apache-2.0
#include "api/status/chain_totals.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace api {

TEST(ChainTotals, count_new_blocks_and_their_transactions_once) {
    chain::TestNetwork net;
    const auto start = net.chain->tip();
    const auto deny = base::Json::object({{"action", "deny"}, {"text", "no"}});
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {chain::note("a")})}).has_value());
    ASSERT_TRUE(net.mine({net.tx("bob", 2, {deny})}).has_value());
    ASSERT_TRUE(net.mine({net.vote("founder", *net.chain->tip())}).has_value());
    const auto& tip = *net.chain->tip();
    ASSERT_EQ(tip.receipts.size(), 1U);

    ChainTotals totals;
    totals.add(*start, tip);
    totals.add(tip, tip);
    EXPECT_EQ(totals.blocks, 3);
    EXPECT_EQ(totals.applied_transactions, 1) << "A vote is not a transaction.";
    EXPECT_EQ(totals.failed_transactions, 1);
    EXPECT_EQ(totals.gas, tip.ancestor({3})->receipts[0].gas + tip.ancestor({4})->receipts[0].gas);
    EXPECT_EQ(totals.reorganisations, 0);
}

TEST(ChainTotals, count_a_reorganisation_to_a_longer_or_a_shorter_chain) {
    chain::TestNetwork net;
    const auto extend = [&](chain::ValidBlockPtr tip, const char* miner, int blocks) {
        for (int i = 0; i < blocks; ++i) tip = net.add(net.block_on(tip, {}, miner)).value();
        return tip;
    };
    const auto fork = net.chain->tip();
    const auto shorter = extend(fork, "founder", 2);
    const auto longer = extend(fork, "alice", 3);

    ChainTotals totals;
    totals.add(*shorter, *longer);
    EXPECT_EQ(totals.blocks, 3);
    EXPECT_EQ(totals.reverted_blocks, 2);
    totals.add(*longer, *shorter);
    EXPECT_EQ(totals.blocks, 5);
    EXPECT_EQ(totals.reverted_blocks, 5);
    EXPECT_EQ(totals.reorganisations, 2);
}

}  // namespace api
