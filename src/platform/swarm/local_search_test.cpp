// SPDX-License-Identifier: Apache-2.0
#include "swarm/local_search.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace swarm {

TEST(LocalSearch, announces_with_growing_delays_and_only_while_no_peer_answers) {
    const LocalSearch::Time start;
    LocalSearch search{start};
    std::vector<int> announced;
    for (int second = 0; second < 1'010; ++second) {
        const bool is_needed = second < 200 || second > 1'000;
        if (search.take_announcement(is_needed, start + std::chrono::seconds{second}))
            announced.push_back(second);
    }
    EXPECT_EQ(announced, (std::vector{5, 15, 35, 75, 135, 195, 1'005}));
}

}  // namespace swarm
