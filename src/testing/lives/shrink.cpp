// SPDX-License-Identifier: Apache-2.0
#include "lives/shrink.hpp"

#include <utility>

namespace lives {

Outcome shrink(Plan plan, const std::function<Outcome(const Plan&)>& run) {
    auto best = run(plan);
    if (!best.failure) return best;
    const auto kind = best.failure->kind;
    const auto attempt = [&](Plan shorter) {
        auto outcome = run(shorter);
        if (!outcome.failure || outcome.failure->kind != kind) return;
        best = std::move(outcome);
        plan = std::move(shorter);
    };
    const auto omit_steps = [&](int count) {
        for (int first = best.steps_begun - count; first >= 0; first -= count) {
            auto shorter = plan;
            for (int step = first; step < first + count; ++step) shorter.omitted_steps.insert(step);
            if (shorter.omitted_steps != plan.omitted_steps) attempt(std::move(shorter));
        }
    };
    for (int step = best.steps_begun; step < kStepsPerLife; ++step) plan.omitted_steps.insert(step);
    omit_steps(5);
    omit_steps(1);
    const auto features = best.features;
    for (const auto& feature : features) {
        auto simpler = plan;
        simpler.omitted_features.insert(feature);
        attempt(std::move(simpler));
    }
    omit_steps(1);
    return best;
}

}  // namespace lives
