// SPDX-License-Identifier: Apache-2.0
#include "lives/life.hpp"

#include <fmt/format.h>

#include <exception>
#include <functional>
#include <iterator>

#include "lives/checks/checks.hpp"
#include "lives/permit_life.hpp"
#include "lives/steps.hpp"
#include "lives/world.hpp"
#include "lives/worlds/comparison.hpp"
#include "lives/worlds/outside_access.hpp"
#include "lives/worlds/twin_values.hpp"

namespace lives {

namespace {

void run_steps(World& world, const Plan& plan, Outcome& outcome, bool checks) {
    const Dice dice{plan.seed};
    auto kinds = list_record_steps();
    for (const auto& kind : list_design_steps()) kinds.push_back(kind);
    // These have values in plain, and so differ between two worlds.
    if (checks) std::ranges::copy(list_reader_steps(), std::back_inserter(kinds));
    if (!checks)
        std::erase_if(kinds,
                      [](const StepKind& kind) { return kind.name == std::string{"audit"}; });
    // Each life has its favourite steps.  Long chains of a few kinds would otherwise be rare.
    for (auto& kind : kinds)
        if (dice.about("favourite").chance(kind.name, 25)) kind.weight *= 4;
    for (int number = 0; number < kStepsPerLife; ++number) {
        ++outcome.steps_begun;
        if (plan.omitted_steps.contains(number)) continue;
        const auto step_dice = dice.about(fmt::format("step {}", number));
        const auto& kind = number == 0 ? kinds.front() : step_dice.pick_by_weight("kind", kinds);
        if (!kind.run({world, step_dice, number})) continue;
        ++outcome.applied[kind.name];
        if (checks) check_node(world);
    }
}

Step make_last_step(World& world, const Plan& plan) {
    return {world, Dice{plan.seed}.about("end"), kStepsPerLife};
}

Outcome catch_failure(const Register& declared, const std::function<void(Outcome&)>& run) {
    Outcome outcome;
    outcome.source = write_source(declared);
    outcome.features = declared.features;
    try {
        run(outcome);
    } catch (const BrokenPromise& broken) {
        outcome.failure = {broken.kind, broken.what()};
    } catch (const std::exception& error) {
        outcome.has_reached_limit = is_refusal_at_limit(error);
        if (outcome.has_reached_limit) return outcome;
        outcome.failure = {fmt::format("an error ({:.16}...)", error.what()), error.what()};
    }
    return outcome;
}

}  // namespace

std::string Outcome::tell() const {
    auto text = source;
    int number = 0;
    for (const auto& line : story) text += fmt::format("{:3}. {}\n", ++number, line);
    if (failure) text += fmt::format("FAILED: {}: {}\n", failure->kind, failure->detail);
    return text;
}

Outcome run_life(const Plan& plan) {
    const auto declared = draw_register(Dice{plan.seed}.about("register"), plan.omitted_features);
    return catch_failure(declared, [&](Outcome& outcome) {
        World world{.model = {declared}, .story = outcome.story};
        run_steps(world, plan, outcome, true);
        check_statement(world, {.day = world.model.today});
        check_read_log(world, Dice{plan.seed}.about("reads"));
        correct_and_delete_all(make_last_step(world, plan));
        check_node(world);
        if (Dice{plan.seed}.chance("has an office", 50)) run_permit_life(plan, outcome);
        // Certificates would have to be withdrawn first.
        if (declared.has_certificate || !Dice{plan.seed}.chance("retires", 40)) return;
        retire_register(make_last_step(world, plan));
        ++outcome.applied["retire the register"];
    });
}

Outcome run_two_worlds(const Plan& plan) {
    const auto declared = draw_register(
        Dice{plan.seed}.about("register"), plan.omitted_features,
        {"private", "history", "reference", "derived", "cashier", "read rights", "extras"});
    if (!declared.has_extras) return {};  // the shrinker has omitted them
    const auto live = [&](World& world, Outcome& outcome) {
        run_steps(world, plan, outcome, false);
        add_district_records(make_last_step(world, plan));
        rename_and_watch_visits(make_last_step(world, plan));
        publish_views(world);
    };
    return catch_failure(declared, [&](Outcome& outcome) {
        World first{.model = {declared}, .story = outcome.story};
        live(first, outcome);
        check_partial_reader(first);
        check_linked_search(first);
        Outcome repeated;
        TwinValues twins{first.model};
        World second{.model = Model{declared},
                     .story = repeated.story,
                     .product = Product{second.model.declared, twins.make_disguise(second.model)}};
        try {
            live(second, repeated);
        } catch (const std::exception& error) {
            if (!is_refusal_at_limit(error)) throw;
            throw BrokenPromise{"only one world reaches a limit", error.what()};
        }
        if (repeated.story != outcome.story)
            throw BrokenPromise{"a hidden value changes a refusal", repeated.tell()};
        outcome.applied["compare two answers"] = compare_worlds(first, second, twins.hidden());
    });
}

}  // namespace lives
