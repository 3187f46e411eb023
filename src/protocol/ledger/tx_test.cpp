// SPDX-License-Identifier: Apache-2.0
#include "ledger/tx.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace ledger {

TEST(VerifiedTxCache, it_forgets_the_oldest_transactions_of_blocks_but_no_pending_one) {
    chain::TestNetwork net;
    VerifiedTxCache& cache = net.cache.transactions;
    cache.clear();
    const auto add = [&](std::int64_t seq) {
        const auto token = net.tx("bob", seq, {chain::note("x")});
        return verify_tx(token, net.chain->tip()->state, net.cache).value()->id;
    };
    const auto pending = add(1);
    const auto oldest = add(2);
    cache.mark_in_block(oldest);
    for (std::int64_t seq = 3; seq < 2 + Params{}.block_entries_max; ++seq)
        cache.mark_in_block(add(seq));
    EXPECT_NE(cache.find(oldest), nullptr) << "a full block fits";
    cache.mark_in_block(add(2 + Params{}.block_entries_max));
    EXPECT_EQ(cache.find(oldest), nullptr);
    EXPECT_NE(cache.find(pending), nullptr);
}

}  // namespace ledger
