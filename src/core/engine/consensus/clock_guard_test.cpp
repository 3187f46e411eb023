// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/clock_guard.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

constexpr std::int64_t kBlock = 1'000'000;
constexpr std::int64_t kYear = std::int64_t{365} * 24 * 60 * 60;

std::int64_t update(ClockGuard& guard, std::int64_t clock, std::int64_t uptime,
                    std::int64_t attested = kBlock) {
    return guard.update({clock}, uptime, {attested}).seconds;
}

}  // namespace

TEST(ClockGuard, believes_a_long_idle_time_and_a_sleep_of_the_machine) {
    ClockGuard guard;
    EXPECT_EQ(update(guard, kBlock + kOffSecondsMax, 0), kBlock + kOffSecondsMax);
    EXPECT_EQ(update(guard, kBlock + kOffSecondsMax + kYear, kYear),
              kBlock + kOffSecondsMax + kYear);
    EXPECT_EQ(guard.jump(), 0);
}

// Threat: clock-jump
TEST(ClockGuard, holds_the_time_until_the_clock_is_set_back) {
    ClockGuard guard;
    update(guard, kBlock, 0);
    EXPECT_EQ(update(guard, kBlock + 1 + kYear, 1), kBlock + 1);
    EXPECT_EQ(update(guard, kBlock + 9'000 + kYear, 9'000), kBlock + 9'000);
    EXPECT_EQ(guard.jump(), kYear);
    EXPECT_EQ(update(guard, kBlock + 9'001, 9'001), kBlock + 9'001);
    EXPECT_EQ(guard.jump(), 0);
}

TEST(ClockGuard, a_clock_that_returns_from_the_past_has_not_jumped) {
    ClockGuard guard;
    update(guard, kBlock, 0);
    EXPECT_EQ(update(guard, 5, 5), 5);
    EXPECT_EQ(update(guard, kBlock + 10, 10), kBlock + 10);
}

TEST(ClockGuard, a_member_or_the_operator_confirms_one_jump) {
    ClockGuard guard;
    EXPECT_EQ(update(guard, kBlock + kYear, 0), kBlock);
    EXPECT_EQ(update(guard, kBlock + kYear, 0, kBlock + kYear - 600), kBlock + kYear);
    guard.confirm();
    EXPECT_EQ(update(guard, kBlock + 2 * kYear, 0), kBlock + 2 * kYear);
    EXPECT_EQ(update(guard, kBlock + 3 * kYear, 0), kBlock + 2 * kYear);
}

TEST(ClockGuard, the_engine_refuses_submits_while_it_holds_the_time) {
    TestNetwork net;
    Engine engine{{}, net.chain->genesis()};
    const auto effects = engine.step(TokenSubmitted{1, net.tx("bob", 1, {chain::note("x")})},
                                     {chain::kStart + kYear}, 0);
    EXPECT_EQ(std::get<base::Refusal>(find_effect<Reply>(effects)->answer).fault,
              Fault::clock_jumped);
}

}  // namespace engine
