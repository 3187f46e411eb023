// SPDX-License-Identifier: Apache-2.0
#include "wire/slots.hpp"

#include <gtest/gtest.h>

namespace wire {

namespace {

struct SlotsTest : testing::Test {
    /// Connections get the ids 1, 2, 3 and so on.  Returns the id of the one to close, or 0.
    std::uint64_t add(const std::string& address, Slots::Kind kind = Slots::Kind::incoming) {
        return slots.add({++last}, address, kind, now_ms).value_or(PeerId{}).value;
    }
    bool is_refused(const std::string& address, Slots::Kind kind = Slots::Kind::incoming) {
        const auto closed = add(address, kind);
        return closed == last;
    }
    void fill(const std::string& address) {
        for (int i = 0; i < kSlotsPerAddress; ++i) ASSERT_EQ(add(address), 0U);
    }

    Slots slots;
    std::uint64_t last = 0;
    std::int64_t now_ms = 0;
    const base::WalletId alice{base::sha256("alice")};
};

}  // namespace

TEST_F(SlotsTest, a_new_connection_replaces_the_oldest_stranger_of_its_address_but_no_member) {
    fill("a");
    ASSERT_TRUE(slots.set_wallet({1}, alice));
    EXPECT_EQ(add("a"), 0U);
    EXPECT_EQ(add("a"), 2U);
    EXPECT_EQ(add("b"), 0U);
    EXPECT_EQ(add("a", Slots::Kind::outgoing), 0U);
    EXPECT_EQ(slots.member_addresses(), std::set<std::string>{"a"});
}

// Threat: taken-slots
TEST_F(SlotsTest, the_address_with_the_most_connections_gives_way_when_all_slots_are_taken) {
    for (int i = 0; i < kStrangerSlots - 2; ++i) ASSERT_EQ(add(std::to_string(i)), 0U);
    add("a");
    const auto first_of_two = last;
    add("a");
    EXPECT_EQ(add("b"), first_of_two);
    EXPECT_EQ(add("c"), 1U) << "among equals, the oldest";
}

// Threat: member-flood
TEST_F(SlotsTest, a_wallet_has_two_slots_and_loses_them_when_it_is_revoked) {
    fill("a");
    for (const std::uint64_t peer : {1U, 2U, 3U}) EXPECT_TRUE(slots.set_wallet({peer}, alice));
    EXPECT_TRUE(slots.is_member({2}));
    EXPECT_FALSE(slots.is_member({3}));
    EXPECT_EQ(add("a"), 0U);
    EXPECT_TRUE(slots.set_wallet({1}, std::nullopt));
    EXPECT_FALSE(slots.set_wallet({2}, std::nullopt)) << "no slot for strangers is free";
    EXPECT_TRUE(slots.member_addresses().empty());
}

// Threat: handshake-flood
TEST_F(SlotsTest, limits_the_incoming_handshakes_of_an_address) {
    for (int i = 0; i < kHandshakesPerAddressBurst; ++i) {
        ASSERT_FALSE(is_refused("a"));
        slots.remove({last});
    }
    EXPECT_TRUE(is_refused("a"));
    EXPECT_FALSE(is_refused("a", Slots::Kind::outgoing));
    now_ms += 1'000;
    EXPECT_FALSE(is_refused("a"));
    slots.charge_waste("a", kWindowBytes / 2, now_ms);
    now_ms += 10'000;
    EXPECT_TRUE(is_refused("a"));
    EXPECT_TRUE(is_refused("a", Slots::Kind::file));
}

// Threat: handshake-flood
TEST_F(SlotsTest, keeps_handshakes_for_quiet_addresses_and_for_those_of_members) {
    add("office");
    ASSERT_TRUE(slots.set_wallet({1}, alice));
    slots.remove({1});
    for (int i = 0; i < 1'000; ++i) add(std::to_string(i % 50));
    EXPECT_FALSE(is_refused("quiet"));
    for (int i = 0; i < 1'000; ++i) add(std::to_string(i));
    EXPECT_TRUE(is_refused("another quiet one"));
    EXPECT_FALSE(is_refused("office"));
}

}  // namespace wire
