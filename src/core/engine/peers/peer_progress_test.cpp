// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/peer_progress.hpp"

#include <gtest/gtest.h>

namespace engine {

using base::Height;
using base::Time;

TEST(PeerProgress, reports_since_when_the_peers_have_stayed_at_a_lower_height) {
    PeerProgress progress;
    EXPECT_EQ(progress.update(Height{4}, Height{5}, Time{100}), Time{100});
    EXPECT_EQ(progress.update(Height{4}, Height{9}, Time{130}), Time{100});
    EXPECT_EQ(progress.update(Height{5}, Height{9}, Time{140}), Time{140});
}

TEST(PeerProgress, reports_nothing_without_peers_or_when_they_have_caught_up) {
    PeerProgress progress;
    EXPECT_EQ(progress.update(Height{4}, Height{5}, Time{100}), Time{100});
    EXPECT_EQ(progress.update(std::nullopt, Height{5}, Time{110}), std::nullopt);
    EXPECT_EQ(progress.update(Height{4}, Height{5}, Time{120}), Time{120});
    EXPECT_EQ(progress.update(Height{5}, Height{5}, Time{130}), std::nullopt);
}

}  // namespace engine
