// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/follow_up_pace.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace engine {

TEST(FollowUpPace, collects_transactions_only_after_a_large_block) {
    constexpr std::int64_t kNowMs = 60'000;
    FollowUpPace pace;
    std::vector entries(1, std::string(FollowUpPace::kLargeBlockBytes / 2, 'x'));
    pace.add_block(entries, kNowMs);
    EXPECT_LE(pace.due_ms(), kNowMs);
    entries.push_back(entries.front());
    pace.add_block(entries, kNowMs);
    EXPECT_EQ(pace.due_ms(), kNowMs + 63);
}

}  // namespace engine
