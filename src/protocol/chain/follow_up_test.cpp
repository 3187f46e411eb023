// SPDX-License-Identifier: Apache-2.0
// The test vectors have the limits of each rule.  These tests show what a leader cannot rush.
#include "chain/follow_up.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace chain {

using base::Fault;

namespace {

/// A network of version 2 whose founder has just become the leader.
struct LedNetwork : TestNetwork {
    explicit LedNetwork(ledger::Params params = {.checkpoint_interval = 1})
        : TestNetwork{params, 2} {
        EXPECT_TRUE(mine({}).has_value());
    }
    [[nodiscard]] const ValidBlock& tip() const { return *chain->tip(); }
    /// Adds a follow-up block with the earliest time, and with the vote for its parent.
    void rush(std::vector<std::string> entries = {}) {
        entries.insert(entries.begin(), vote("founder", tip()));
        EXPECT_TRUE(add(follow_up_on(chain->tip(), entries)).has_value());
    }
};

}  // namespace

TEST(FollowUp, makes_a_transaction_final_within_one_second_of_the_chain) {
    LedNetwork net;
    const auto time = net.tip().header().iat;
    net.rush({net.tx("bob", 1, {note("x")})});
    net.rush();
    net.rush();
    EXPECT_EQ(net.tip().finality.final, net.tip().last_transaction);
    EXPECT_EQ(net.tip().header().iat, time);
}

TEST(FollowUp, ends_with_the_window_if_nobody_votes) {
    LedNetwork net;
    while (allows_follow_up(net.tip())) ASSERT_TRUE(net.add(net.follow_up_on(net.chain->tip())));
    EXPECT_EQ(net.tip().height().value, 16);
    EXPECT_EQ(net.add(net.follow_up_on(net.chain->tip())).fault(), Fault::follow_up_not_allowed);
}

TEST(FollowUp, headers_need_their_version_unless_it_is_unknown) {
    LedNetwork net;
    const auto block = net.follow_up_on(net.chain->tip());
    const auto validate = [&](const BlockToken& token, std::int64_t version, bool is_known) {
        return validate_header(header_parent(net.tip()), token, {version, net.tip().params()},
                               net.now, is_known);
    };
    EXPECT_TRUE(validate(block.token, 2, true).has_value());
    EXPECT_EQ(validate(block.token, 1, true).fault(), Fault::wrong_work);
    EXPECT_TRUE(validate(block.token, 1, false).has_value());
    const auto of_other = net.follow_up_on(net.chain->tip(), {}, "alice");
    EXPECT_EQ(validate(of_other.token, 1, false).fault(), Fault::follow_up_not_allowed);
}

// Threat: rushed-blocks
TEST(FollowUp, a_leader_cannot_shorten_the_notice_of_new_parameters) {
    LedNetwork net;
    const auto planned_at = net.tip().header().iat.seconds;
    const auto changes = base::Json::object({{"gap_max", 5}});
    net.rush({net.tx(
        "founder", 5,
        {base::Json::object({{"action", "set_params"}, {"after", 64}, {"changes", changes}})})});
    for (int i = 0; i < 80; ++i) net.rush();
    EXPECT_EQ(net.tip().params().gap_max, 12);
    EXPECT_EQ(ledger::rules_known_up_to(net.tip().state, net.tip().height()),
              net.tip().height().next());
    // A node whose clock is one second before the end of the notice accepts this time.
    const auto latest = planned_at + 63 + net.tip().params().future_seconds_max;
    const auto seconds = latest - net.tip().header().iat.seconds;
    ASSERT_TRUE(net.add(net.block_on(net.chain->tip(), {}, "founder", seconds)).has_value());
    EXPECT_EQ(net.tip().params().gap_max, 12);
    ASSERT_TRUE(net.mine({}).has_value());
    EXPECT_EQ(net.tip().params().gap_max, 5);
}

TEST(FollowUp, a_leader_cannot_end_segments_sooner) {
    LedNetwork net{{.checkpoint_interval = 1, .segment_blocks_max = 4}};
    while (net.tip().height().value < 63) net.rush();
    EXPECT_EQ(find_segment(net.tip(), 0).value_or(Segment{}).last.value, 3);
    EXPECT_EQ(find_segment(net.tip(), 1).value_or(Segment{}).last.value, 48);
    EXPECT_FALSE(find_segment(net.tip(), 2).has_value());
}

}  // namespace chain
