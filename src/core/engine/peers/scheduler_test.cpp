// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/scheduler.hpp"

#include <gtest/gtest.h>

namespace engine {

namespace {

struct SchedulerTest : testing::Test {
    /// Adds a peer whose first message has been handled, with further ones that wait.
    void add(std::uint64_t peer, const std::string& address, const char* wallet = nullptr,
             int messages = 2) {
        scheduler.add_peer({peer}, address);
        scheduler.set_wallet({peer}, wallet ? std::optional{base::WalletId{base::sha256(wallet)}}
                                            : std::nullopt);
        for (int i = 0; i < messages; ++i) scheduler.push({{peer}, "x"});
    }
    /// Handles all messages that may be handled now.  Returns their senders.
    std::vector<std::uint64_t> handle(std::int64_t price = 0) {
        std::vector<std::uint64_t> peers;
        while (const auto message = scheduler.pop(Scheduler::From::anyone, now_ms)) {
            peers.push_back(message->peer.value);
            scheduler.charge(price, now_ms);
        }
        return peers;
    }
    using Order = std::vector<std::uint64_t>;

    Scheduler scheduler;
    std::int64_t now_ms = 0;
};

}  // namespace

// Threat: message-flood
TEST_F(SchedulerTest, members_go_first_then_addresses_take_turns) {
    add(1, "a");
    add(2, "a");
    add(3, "b");
    EXPECT_FALSE(scheduler.pop(Scheduler::From::members, now_ms));
    add(4, "a", "alice");
    EXPECT_EQ(handle(), (Order{4, 4, 1, 3, 2, 3, 1, 2}));
    EXPECT_FALSE(scheduler.wait_ms(now_ms));
}

// Threat: message-flood
TEST_F(SchedulerTest, an_empty_budget_delays_messages_and_survives_a_new_connection) {
    add(1, "a");
    ASSERT_TRUE(scheduler.pop(Scheduler::From::anyone, now_ms));
    scheduler.remove_peer({1});
    scheduler.charge(wire::kStrangerBudgetBurst + wire::kStrangerBudget, now_ms);
    add(2, "a");
    EXPECT_EQ(scheduler.wait_ms(now_ms), 1'001);
    now_ms = 1'000;
    add(3, "b");
    EXPECT_EQ(handle(), (Order{3, 3}));
    ++now_ms;
    EXPECT_EQ(handle(), (Order{2, 2}));
}

TEST_F(SchedulerTest, a_member_can_prove_its_wallet_beside_a_stranger_without_budget) {
    add(1, "a");
    handle(wire::kStrangerBudgetBurst);
    scheduler.add_peer({2}, "a");
    scheduler.push({{2}, "identity"});
    scheduler.push({{2}, "hello"});
    scheduler.add_peer({3}, "a");
    scheduler.push({{3}, std::string(10'000, 'x')});
    EXPECT_EQ(handle(), Order{2});
    scheduler.set_wallet({2}, base::WalletId{});
    EXPECT_EQ(handle(), Order{2});
}

// Threat: member-flood
TEST_F(SchedulerTest, all_connections_of_a_wallet_share_its_budget) {
    add(1, "a", "alice");
    add(2, "b", "alice");
    add(3, "b", "bob");
    EXPECT_EQ(handle(wire::kMemberBudgetBurst), (Order{1, 3}));
}

// Threat: many-addresses
TEST_F(SchedulerTest, many_addresses_get_no_more_than_the_budget_of_all_strangers) {
    for (std::uint64_t peer = 1; peer <= 100; ++peer) add(peer, std::to_string(peer), nullptr, 100);
    std::int64_t handled = 0;
    for (; now_ms <= 10'000; now_ms += 100) handled += std::ssize(handle(1'000));
    EXPECT_EQ(handled * 1'000, wire::kStrangerBudgetBurst + 10 * wire::kStrangersBudget);
}

// Older blocks come as files, so a new node gets at most one segment by messages.
TEST_F(SchedulerTest, ten_new_nodes_behind_one_address_get_a_segment_of_blocks_without_delay) {
    for (std::uint64_t peer = 1; peer <= 10; ++peer) add(peer, "a", nullptr, 128);
    EXPECT_EQ(handle(Work{.received_bytes = 1'100, .sent_bytes = 512 << 10}.price()).size(),
              1'280U);
}

TEST(Work, only_the_useful_part_of_a_message_is_free) {
    Work work{.received_bytes = 1'024, .signatures = 2};
    EXPECT_EQ(work.price(), work.duration());
    work.useful_bytes = 512;
    EXPECT_EQ(work.price(), work.duration() / 2);
    work.useful_bytes = 5'000;
    EXPECT_EQ(work.price(), 0);
}

}  // namespace engine
