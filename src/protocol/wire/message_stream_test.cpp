// SPDX-License-Identifier: Apache-2.0
#include "wire/message_stream.hpp"

#include <gtest/gtest.h>

#include "wire/swarm.hpp"

namespace wire {

namespace {

using Messages = std::vector<std::string>;

/// Carries all output in parts of this size.  Returns the messages that arrive.
Messages carry(MessageStream& from, MessageStream& to, std::size_t part = 16'384) {
    Messages all;
    for (std::string bytes; !(bytes = from.take_output(16'384)).empty();)
        for (std::size_t at = 0; at < bytes.size(); at += part) {
            const auto messages = to.receive(bytes.substr(at, part));
            EXPECT_TRUE(messages.has_value());
            all.insert(all.end(), messages->begin(), messages->end());
        }
    return all;
}

}  // namespace

TEST(MessageStream, delivers_messages_however_the_bytes_are_divided) {
    const Messages sent{"a", std::string(16'370, 'b'), "four", std::string(kMessageBytesMax, 'c')};
    for (const std::size_t part : {1U, 3U, 16'384U}) {
        MessageStream sender;
        MessageStream receiver;
        sender.send_heartbeat();
        for (const auto& message : sent) sender.send(message);
        EXPECT_EQ(carry(sender, receiver, part), sent);
        EXPECT_EQ(sender.queued_bytes(), 0);
    }
}

TEST(MessageStream, stops_at_a_full_window_until_the_receiver_has_handled_messages) {
    MessageStream sender;
    MessageStream receiver;
    for (int i = 0; i < 2; ++i) sender.send(std::string(kMessageBytesMax, 'x'));
    EXPECT_EQ(carry(sender, receiver).size(), 1U);
    sender.send_heartbeat();
    EXPECT_EQ(sender.take_output(100).size(), 4U) << "heartbeats need no window";
    EXPECT_EQ(receiver.unhandled_bytes(), window_bytes(kMessageBytesMax));
    receiver.release(kMessageBytesMax);
    EXPECT_EQ(receiver.unhandled_bytes(), 0);
    EXPECT_TRUE(carry(receiver, sender).empty());
    EXPECT_EQ(carry(sender, receiver).size(), 1U);
}

// Threat: message-flood
TEST(MessageStream, refuses_a_peer_that_ignores_the_limits) {
    using namespace std::string_literals;
    for (const auto& prefix : {"\0\0\0\0"s, "\0\x08\0\1"s, "\x80\0\0\1"s})
        EXPECT_FALSE(MessageStream{}.receive(prefix).has_value());
    MessageStream receiver;
    for (int i = 0; i < kWindowBytes / window_bytes(1); ++i)
        ASSERT_TRUE(receiver.receive("\0\0\0\1x"s).has_value());
    EXPECT_FALSE(receiver.receive("\0\0\0\1"s).has_value());
}

}  // namespace wire
