// SPDX-License-Identifier: Apache-2.0
#include "node/event_queue.hpp"

#include <gtest/gtest.h>

namespace node {

namespace {

using std::chrono::milliseconds;

LoopEvent gossip(std::size_t bytes) {
    return wire::SwarmEvent{wire::MessageReceived{{1}, std::string(bytes, 'x')}};
}

}  // namespace

TEST(EventQueue, returns_events_in_order_and_nothing_after_the_timeout) {
    EventQueue queue;
    EXPECT_FALSE(queue.pop(milliseconds{1}).has_value());
    EXPECT_TRUE(queue.push(wire::SwarmEvent{wire::PeerUp{{1}, "a", "n", true, "a"}}));
    EXPECT_TRUE(queue.push(WakeUp{}));
    EXPECT_TRUE(std::holds_alternative<wire::SwarmEvent>(*queue.pop(milliseconds{1})));
    EXPECT_TRUE(std::holds_alternative<WakeUp>(*queue.pop(milliseconds{1})));
}

TEST(EventQueue, shows_the_next_tokens_and_keeps_them) {
    EventQueue queue;
    for (const char* token : {"aa", "bb", "cc"})
        ASSERT_TRUE(queue.push(gossip(9)) && queue.push(ApiCommand{api::SubmitToken{token}, {}}));
    EXPECT_EQ(queue.peek_tokens(3), (std::vector<std::string>{"aa", "bb"}));
    EXPECT_EQ(queue.peek_tokens(99).size(), 3U);
    EXPECT_EQ(queue.size(), 6U);
}

TEST(EventQueue, rejects_only_commands_and_only_because_of_other_commands) {
    EventQueue queue;
    const ApiCommand command{api::SubmitToken{"a.b.c"}, {}};
    for (std::size_t i = 0; i < kCommandsMax; ++i)
        ASSERT_TRUE(queue.push(command) && queue.push(gossip(1)));
    EXPECT_FALSE(queue.push(command));
    EXPECT_TRUE(queue.push(wire::SwarmEvent{wire::PeerDown{{2}}}));
    EXPECT_TRUE(queue.push(WakeUp{}));
    ASSERT_TRUE(queue.pop(milliseconds{1}).has_value());
    EXPECT_TRUE(queue.push(command));
}

TEST(EventQueue, skips_messages_of_closed_connections) {
    EventQueue queue;
    for (int i = 0; i < 100; ++i) ASSERT_TRUE(queue.push(gossip(1)));
    ASSERT_TRUE(queue.push(wire::SwarmEvent{wire::MessageReceived{{2}, "of another connection"}}));
    ASSERT_TRUE(queue.push(wire::SwarmEvent{wire::PeerDown{{1}}}));
    const auto next = [&queue] { return std::get<wire::SwarmEvent>(*queue.pop(milliseconds{1})); };
    EXPECT_EQ(std::get<wire::MessageReceived>(next()).bytes, "of another connection");
    EXPECT_TRUE(std::holds_alternative<wire::PeerDown>(next()));
    EXPECT_FALSE(queue.pop(milliseconds{1}).has_value());
}

}  // namespace node
