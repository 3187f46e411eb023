// SPDX-License-Identifier: Apache-2.0
#include "swarm/service_channel.hpp"

#include <gtest/gtest.h>

#include "base/hash.hpp"

namespace swarm {

namespace {

constexpr wire::PeerId kOther{1};

/// The channel sends to itself.
struct ServiceChannelTest : testing::Test {
    ServiceChannelTest() {
        channel.open("a", [this] { ++wakes; });
        channel.set_wallet(kOther, wallet);
    }

    base::WalletId wallet{base::sha256("wallet")};
    std::string last_sent;
    int wakes = 0;
    std::size_t released = 0;
    ServiceChannel channel{{[this](wire::PeerId peer, std::string bytes) {
                                last_sent = std::move(bytes);
                                EXPECT_TRUE(channel.receive({peer, last_sent}));
                            },
                            [this](wire::PeerId, std::size_t) { ++released; }}};
};

}  // namespace

TEST_F(ServiceChannelTest, delivers_only_between_members) {
    channel.send(kOther, "a", "hello");
    const auto taken = channel.take("a");
    ASSERT_EQ(taken.size(), 1U);
    EXPECT_EQ(taken[0].body, "hello");
    EXPECT_EQ(taken[0].from.wallet, wallet);
    channel.set_wallet(kOther, std::nullopt);
    channel.send(kOther, "a", "secret");
    EXPECT_EQ(last_sent, "d7:service1:a1:t7:service4:text5:helloe");
    EXPECT_TRUE(channel.receive({kOther, last_sent}));
    EXPECT_TRUE(channel.take("a").empty());
    EXPECT_EQ(wakes, 1);
}

TEST_F(ServiceChannelTest, slows_down_a_peer_that_sends_too_much) {
    for (std::size_t i = 0; i < kWaitingServiceMessagesMax + 3; ++i) channel.send(kOther, "a", "");
    channel.send(kOther, "unknown", "");
    EXPECT_EQ(released, kWaitingServiceMessagesMax);
    channel.release_dropped();
    EXPECT_EQ(released, kWaitingServiceMessagesMax + 4);
    EXPECT_EQ(channel.take("a").size(), kWaitingServiceMessagesMax);
}

TEST_F(ServiceChannelTest, leaves_other_messages_to_the_engine) {
    for (const char* bytes : {"d1:t5:helloe", "d7:service1:a1:t7:servicee", "d7:servicei1e"})
        EXPECT_FALSE(channel.receive({kOther, bytes})) << bytes;
}

}  // namespace swarm
