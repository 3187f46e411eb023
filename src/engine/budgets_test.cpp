// SPDX-License-Identifier: Apache-2.0
#include "engine/budgets.hpp"

#include <gtest/gtest.h>

namespace engine {

namespace {

constexpr wire::PeerId kFirst{1};   // has the address 10.0.0.1
constexpr wire::PeerId kSecond{2};  // has the same address
constexpr wire::PeerId kOther{3};   // has the address 10.0.0.2

base::EntryId entry(int number) { return {base::sha256(std::to_string(number))}; }
wire::GetHeaders headers(int number) { return {{{base::sha256(std::to_string(number))}}}; }

struct BudgetsTest : testing::Test {
    BudgetsTest() {
        budgets.add_peer(kFirst, "10.0.0.1", 0);
        budgets.add_peer(kSecond, "10.0.0.1", 0);
        budgets.add_peer(kOther, "10.0.0.2", 0);
    }
    /// Spends all of the account at time 0, and what it earns in the next second.
    void overdraw(wire::PeerId peer) {
        for (int i = 0; i < 2; ++i) budgets.charge(peer, static_cast<std::size_t>(kBudgetBurst), 0);
    }

    Budgets budgets;
};

}  // namespace

TEST_F(BudgetsTest, delays_questions_from_an_address_that_has_used_up_its_budget) {
    EXPECT_TRUE(budgets.receive({kFirst, headers(1)}, 0));
    overdraw(kFirst);
    EXPECT_FALSE(budgets.receive({kFirst, headers(1)}, 0));
    EXPECT_FALSE(budgets.receive({kSecond, headers(2)}, 0));
    EXPECT_TRUE(budgets.receive({kOther, headers(3)}, 0));
    EXPECT_TRUE(budgets.receive({kFirst, wire::Inv{}}, 0)) << "only questions wait";
    EXPECT_EQ(budgets.delayed_count(), 2);

    const auto wait = budgets.wait_ms(0);
    ASSERT_TRUE(wait.has_value());
    EXPECT_FALSE(budgets.next(*wait - 1));
    const auto first = budgets.next(*wait);
    ASSERT_TRUE(first.has_value());
    EXPECT_EQ(first->peer, kFirst);
    EXPECT_EQ(first->message, wire::Message{headers(1)});
    const auto second = budgets.next(*wait + 1'000);
    ASSERT_TRUE(second.has_value());
    EXPECT_EQ(second->peer, kSecond);
    EXPECT_FALSE(budgets.next(*wait + 1'000));
    EXPECT_FALSE(budgets.wait_ms(*wait));
}

TEST_F(BudgetsTest, keeps_only_one_question_and_one_list_of_entries_for_each_peer) {
    overdraw(kFirst);
    for (int i = 0; i < 19'000; ++i) {
        EXPECT_FALSE(budgets.receive({kFirst, headers(i)}, 0));
        EXPECT_FALSE(budgets.receive({kFirst, wire::Get{{entry(i % 10)}}}, 0));
    }
    const std::int64_t later = 10'000;
    EXPECT_EQ(budgets.next(later)->message, wire::Message{headers(18'999)});
    const auto get = budgets.next(later);
    ASSERT_TRUE(get.has_value());
    EXPECT_EQ(std::get<wire::Get>(get->message).ids.size(), 10U);
    EXPECT_FALSE(budgets.next(later));
}

TEST_F(BudgetsTest, a_reconnection_does_not_reset_the_budget) {
    overdraw(kFirst);
    EXPECT_FALSE(budgets.receive({kFirst, headers(1)}, 0));
    budgets.remove_peer(kFirst);
    budgets.remove_peer(kSecond);
    EXPECT_FALSE(budgets.next(10'000)) << "a disconnected peer gets no answer";
    budgets.add_peer({4}, "10.0.0.1", 1);
    EXPECT_FALSE(budgets.receive({{4}, headers(1)}, 1));
}

TEST_F(BudgetsTest, limits_the_number_of_accounts) {
    overdraw(kFirst);
    for (std::uint64_t i = 0; i < 3 * kAccountsMax; ++i) {
        const wire::PeerId peer{10 + i};
        budgets.add_peer(peer, std::to_string(i), 0);
        budgets.charge(peer, 1, 0);
        budgets.remove_peer(peer);
        ASSERT_LE(budgets.account_count(), kAccountsMax);
    }
    EXPECT_FALSE(budgets.receive({kFirst, headers(1)}, 0))
        << "the account of a connected peer stays";
}

// A fast machine validates 35 MB of blocks per second, so it asks for the next 500 KB every 15 ms.
TEST(Budgets, does_not_delay_ten_nodes_behind_one_address_that_catch_up) {
    Budgets budgets;
    for (std::uint64_t node = 0; node < 10; ++node) budgets.add_peer({node}, "10.0.0.1", 0);
    for (std::int64_t now = 0; now < 600'000; now += 15)
        for (std::uint64_t node = 0; node < 10; ++node) {
            ASSERT_TRUE(budgets.receive({{node}, headers(1)}, now));
            budgets.charge({node}, wire::kMessageBytesMax, now);
        }
    EXPECT_EQ(budgets.delayed_count(), 0);
}

}  // namespace engine
