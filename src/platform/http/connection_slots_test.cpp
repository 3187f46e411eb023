// SPDX-License-Identifier: Apache-2.0
#include "http/connection_slots.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>

namespace http {

namespace {

/// Has four slots, of which an address can have three.  Connections are named a, b, c and so on.
struct FourSlots : testing::Test {
    std::optional<ConnectionSlots::Id> connect(const std::string& address, bool is_proxy = false) {
        return slots.add(address, is_proxy, [this, name = next_name++] { closed += name; });
    }

    void sign_in(const std::string& address) {
        slots.set_signed_in(connect(address).value(), true);
    }
    void connect_strangers(int count) {
        for (int i = 0; i < count; ++i) EXPECT_TRUE(connect("198.51.100." + std::to_string(i)));
    }

    ConnectionSlots slots{4, 3, 1};
    char next_name = 'a';
    std::string closed;
};

}  // namespace

TEST_F(FourSlots, an_address_has_its_limit_until_a_connection_ends) {
    const auto first = connect("192.0.2.1").value();
    EXPECT_TRUE(connect("192.0.2.1") && connect("192.0.2.1"));
    EXPECT_FALSE(connect("192.0.2.1"));
    slots.remove(first);
    EXPECT_TRUE(connect("192.0.2.1"));
    EXPECT_EQ(closed, "");
}

TEST_F(FourSlots, the_largest_holder_loses_the_connection_that_it_has_used_least_recently) {
    connect("192.0.2.1");
    const auto used = connect("2001:db8::1").value();
    connect("2001:db8::2");
    connect("2001:db8::3");
    slots.set_busy(used, false);
    EXPECT_FALSE(connect("2001:db8::4"));
    EXPECT_TRUE(connect("192.0.2.2"));
    EXPECT_FALSE(connect("192.0.2.2"));
    EXPECT_EQ(closed, "c");
}

TEST_F(FourSlots, busy_connections_keep_their_slots) {
    for (int i = 0; i < 3; ++i) slots.set_busy(connect("192.0.2.1").value(), true);
    slots.set_busy(connect("192.0.2.2").value(), true);
    EXPECT_FALSE(connect("192.0.2.3"));
    EXPECT_EQ(closed, "");
}

TEST_F(FourSlots, connections_of_a_proxy_count_for_its_clients) {
    for (int i = 0; i < 4; ++i)
        EXPECT_EQ(slots.assign(connect("127.0.0.1", true).value(), "192.0.2.1"), i < 3);
    EXPECT_TRUE(connect("127.0.0.1", true));
    EXPECT_EQ(closed, "a");
}

TEST_F(FourSlots, staff_keep_their_connections_and_a_new_one) {
    sign_in("192.0.2.1");
    sign_in("192.0.2.1");
    connect("192.0.2.1");
    connect_strangers(4);
    EXPECT_EQ(closed, "def");
}

TEST_F(FourSlots, staff_cannot_reserve_all_slots) {
    for (const char* address : {"192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"})
        sign_in(address);
    connect_strangers(3);
    EXPECT_EQ(closed, "abe");
}

TEST_F(FourSlots, idle_browsers_do_not_lock_out_their_address) {
    sign_in("192.0.2.1");
    const auto second = connect("192.0.2.1").value();
    slots.set_signed_in(second, true);
    sign_in("192.0.2.1");
    slots.set_idle(second, true);
    EXPECT_TRUE(connect("192.0.2.1"));
    EXPECT_EQ(closed, "b");
}

TEST_F(FourSlots, a_shared_address_replaces_only_connections_without_a_credential) {
    sign_in("192.0.2.1");
    for (int i = 0; i < 4; ++i) EXPECT_TRUE(connect("192.0.2.1"));
    EXPECT_EQ(closed, "bc");
}

TEST_F(FourSlots, counts_the_connections_that_the_proxy_has_yet_to_use) {
    const auto start = std::chrono::steady_clock::now();
    const auto used = connect("127.0.0.1", true).value();
    connect("127.0.0.1", true);
    connect("10.0.0.1");
    EXPECT_EQ(slots.count_unassigned(start), 2U);
    slots.assign(used, "10.0.0.2");
    EXPECT_EQ(slots.count_unassigned(start), 1U);
    slots.assign(used, "127.0.0.1");
    EXPECT_EQ(slots.count_unassigned(start), 2U);
    EXPECT_EQ(slots.count_unassigned(start + std::chrono::hours{1}), 0U);
}

TEST_F(FourSlots, a_client_of_the_proxy_inherits_no_reservation) {
    const auto reused = connect("127.0.0.1", true).value();
    slots.assign(reused, "192.0.2.1");
    slots.set_signed_in(reused, true);
    slots.assign(reused, "192.0.2.2");
    connect("127.0.0.1", true);
    connect_strangers(4);
    EXPECT_EQ(closed, "ac");
}

TEST_F(FourSlots, the_oldest_known_address_is_forgotten) {
    for (std::size_t i = 0; i <= ConnectionSlots::kKnownAddressesMax; ++i) {
        const auto id = slots.add("2001:db8:" + std::to_string(i) + "::1", false, {}).value();
        slots.set_signed_in(id, true);
        slots.remove(id);
    }
    connect("2001:db8:0::1");
    connect("2001:db8:1::1");
    connect_strangers(4);
    EXPECT_EQ(closed, "ac");
}

}  // namespace http
