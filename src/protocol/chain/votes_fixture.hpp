// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace chain {

/// Mines up to this height.  Each checkpoint contains the founder's vote for the one before.
inline void mine_with_votes(TestNetwork& net, std::int64_t end) {
    while (net.chain->tip()->height().value < end) {
        const auto target = net.chain->tip()->height().value - 3;
        std::vector<std::string> entries;
        if (target > 0 && target % 4 == 0)
            entries.push_back(net.vote("founder", *net.chain->tip()->ancestor({target})));
        ASSERT_TRUE(net.mine(entries).has_value());
    }
}

}  // namespace chain
