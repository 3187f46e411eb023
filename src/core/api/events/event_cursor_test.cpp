// SPDX-License-Identifier: Apache-2.0
// Events in protocol version 2.  node/serving/event_streams_test.cpp tests the rest.
#include "api/events/event_cursor.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace api {

TEST(EventReplay, covers_the_time_of_version_1_at_the_highest_rate_of_blocks) {
    EXPECT_EQ(replay_blocks_max({1, {.interval_seconds = 2}}), 1'000);
    EXPECT_EQ(replay_blocks_max({2, {.interval_seconds = 2}}), 2'000 * chain::kBlocksPerSecondMax);
    EXPECT_EQ(replay_blocks_max({2, {.interval_seconds = 3'600}}), 200'000);
}

TEST(EventReplay, is_not_ended_by_a_leader_that_hurries) {
    chain::TestNetwork net{{.checkpoint_interval = 1}, 2};
    const auto start = net.chain->tip()->id().hex() + ".0.0.0";
    ASSERT_TRUE(net.mine({net.tx("bob", 1, {chain::note("one")})}).has_value());
    for (std::int64_t i = 0; i < kReplayBlocksMax + 10; ++i) {
        const auto tip = net.chain->tip();
        ASSERT_TRUE(net.add(net.follow_up_on(tip, {net.vote("founder", *tip)})).has_value());
    }
    const auto view = std::make_shared<engine::View>();
    view->tip = net.chain->tip();
    view->final = net.chain->final();
    view->blocks = net.chain->blocks();
    EventIndex index;
    index.update(view, 0);
    const auto query = "finality=true&collection=notes&collection=finality&last_event_id=" + start;
    EventCursor cursor{parse_event_request(query).value(), *view, 0};
    std::vector<std::string> names;
    while (const auto text = cursor.read(index)) {
        EXPECT_FALSE(text->contains("usage")) << *text;
        if (!text->empty()) names.push_back(text->substr(0, text->find('\n')));
    }
    EXPECT_EQ(names, (std::vector<std::string>{"event: record", "event: final"}));
}

}  // namespace api
