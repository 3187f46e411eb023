// SPDX-License-Identifier: Apache-2.0
#include "node/miner_jobs.hpp"

#include <gtest/gtest.h>

#include "base/hash.hpp"

namespace node {

namespace {

chain::Draft draft(const char* parent, std::int64_t time) {
    chain::Draft made;
    made.parent = {base::sha256(parent)};
    made.header.iat = {time};
    made.header.difficulty = 256;
    return made;
}

}  // namespace

TEST(MinerJobs, accepts_a_nonce_for_each_of_the_last_four_drafts) {
    for (std::int64_t solved = 1; solved <= 5; ++solved) {
        MinerJobs jobs;
        std::vector<miner::Job> given;
        for (std::int64_t time = 1; time <= 5; ++time)
            given.push_back(jobs.add(draft("tip", time)));
        const auto number = given.at(static_cast<std::size_t>(solved - 1)).number;
        const auto found = jobs.take({number, {}, {}});
        ASSERT_EQ(found.has_value(), solved > 1) << "only the first of five drafts is removed";
        if (!found) continue;
        EXPECT_EQ(found->header.iat.seconds, solved);
        EXPECT_FALSE(jobs.take({given.back().number, {}, {}}))
            << "only one block per parent is allowed";
    }
}

TEST(MinerJobs, removes_drafts_on_the_previous_tip) {
    MinerJobs jobs;
    const auto old = jobs.add(draft("old tip", 1));
    const auto now = jobs.add(draft("new tip", 2));
    EXPECT_FALSE(jobs.take({old.number, {}, {}}));
    EXPECT_TRUE(jobs.take({now.number, {}, {}}));
}

}  // namespace node
