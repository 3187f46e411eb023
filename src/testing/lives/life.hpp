// SPDX-License-Identifier: Apache-2.0
// The test of random registers.  It draws a register and its life from a seed, lets a real node and
// a plain model go through the same steps, and compares them after each.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lives {

inline constexpr int kStepsPerLife = 30;

/// A life, or what the shrinker has left of it.
struct Plan {
    std::uint64_t seed = 0;
    std::set<std::string> omitted_features = {};
    std::set<int> omitted_steps = {};
};

struct Failure {
    std::string kind;  // is the same for all lives that break the same promise
    std::string detail;
};

struct Outcome {
    std::optional<Failure> failure;
    bool has_reached_limit = false;  // a refusal at a limit of docs/LIMITS.md has ended the life
    std::string source;
    std::vector<std::string> features;
    std::vector<std::string> story;
    int steps_begun = 0;
    std::map<std::string, int> applied;  // the steps that took effect, by their kind

    /// Returns the first source, the steps and the failure.
    [[nodiscard]] std::string tell() const;
};

Outcome run_life(const Plan& plan);
/// Runs the life in two worlds, which differ only in values that a partial reader may not read.
/// Every endpoint must give this reader the same answers in both.
Outcome run_two_worlds(const Plan& plan);

}  // namespace lives
