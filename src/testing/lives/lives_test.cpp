// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "lives/checks/checks.hpp"
#include "lives/life.hpp"
#include "lives/shrink.hpp"

namespace lives {

TEST(Lives, a_seed_gives_the_same_life_twice) {
    const auto outcome = run_life({1});
    EXPECT_FALSE(outcome.failure.has_value()) << outcome.tell();
    EXPECT_EQ(run_life({1}).tell(), outcome.tell());
}

TEST(Lives, the_checks_notice_a_change_that_the_model_has_not_seen) {
    Register declared;
    declared.columns.push_back({.id = "room"});
    std::vector<std::string> story;
    World world{.model = {declared}, .story = story};
    const Act act{"alice", "alpha", "R1"};
    const Values values{{"room", "1"}};
    check_answer(world, "a new record", Expected::accepted, world.product.create(act, values));
    world.model.write(act, values);
    check_node(world);
    check_statement(world, {});

    ASSERT_FALSE(world.product.update(act, {{"room", "2"}}).has_value());
    EXPECT_THROW(check_node(world), BrokenPromise);
    EXPECT_THROW(check_statement(world, {}), BrokenPromise);
}

TEST(Lives, the_shrinker_keeps_only_what_the_same_failure_needs) {
    const auto shortest = shrink({}, [](const Plan& plan) {
        Outcome outcome;
        outcome.steps_begun = kStepsPerLife;
        for (int step = 0; step < kStepsPerLife; ++step)
            if (!plan.omitted_steps.contains(step)) outcome.story.push_back(std::to_string(step));
        for (const char* feature : {"history", "locks"})
            if (!plan.omitted_features.contains(feature)) outcome.features.emplace_back(feature);
        if (!plan.omitted_steps.contains(3) && !plan.omitted_features.contains("locks"))
            outcome.failure = {plan.omitted_steps.contains(17) ? "another" : "this", ""};
        return outcome;
    });
    EXPECT_THAT(shortest.story, testing::ElementsAre("3", "17"));
    EXPECT_THAT(shortest.features, testing::ElementsAre("locks"));
}

}  // namespace lives
