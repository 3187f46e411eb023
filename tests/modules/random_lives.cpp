// SPDX-License-Identifier: Apache-2.0
// Runs the lives of random registers (src/testing/lives) for a range of seeds.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <cstdio>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lives/life.hpp"
#include "lives/shrink.hpp"
#include "lives/worlds/plain_answers.hpp"
#include "test_node/local_api.hpp"

namespace {

constexpr const char* kUsage =
    R"(Usage: random_lives FIRST_SEED COUNT [--whole] [--two-worlds] [--answers]
Prints a short story for the first failure of each kind, and counts the failures and the steps.
With --whole, it does not shrink the stories.
With --two-worlds, it checks that hidden values change no answer.
With --answers, it also prints each request with its answer, for scripts/record-answers.
)";

constexpr std::uint64_t kLivesForShare = 10;  // of which one may end at a limit

std::optional<std::uint64_t> parse_number(std::string_view text) {
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
    return error == std::errc{} && end == text.end() ? std::optional{number} : std::nullopt;
}

/// Salts and ids are random, so both sides are printed without hashes.
void print_answer(base::Height height, const api::Request& request, const api::Response& response) {
    const auto asked = fmt::format("{} {} {}?{} {}", height.value, request.method, request.path,
                                   request.query, request.body);
    const auto answer = fmt::format("{} {}", response.status, lives::make_plain(response.body));
    fmt::print("answer\t{:?}\t{:?}\n", lives::make_plain(asked), answer);
}

bool run_lives(std::uint64_t first, std::uint64_t count, bool shrinks, bool compares) {
    const auto run = compares ? lives::run_two_worlds : lives::run_life;
    std::map<std::string, std::vector<std::uint64_t>> failures;  // seeds by kind
    std::map<std::string, std::int64_t> applied;
    std::vector<std::uint64_t> limited;
    std::uint64_t passed = 0;
    for (auto seed = first; seed - first < count; ++seed) {
        const auto outcome = run({seed});
        for (const auto& [kind, steps] : outcome.applied) applied[kind] += steps;
        if (outcome.has_reached_limit) limited.push_back(seed);
        if (!outcome.failure) {
            ++passed;
            continue;
        }
        auto& seeds = failures[outcome.failure->kind];
        if (seeds.empty())
            fmt::print(stderr, "Seed {}:\n{}\n", seed,
                       (shrinks ? lives::shrink({seed}, run) : outcome).tell());
        seeds.push_back(seed);
    }
    fmt::print("Steps that took effect:\n");
    for (const auto& [kind, steps] : applied) fmt::print("{:8} {}\n", steps, kind);
    fmt::print("{} of {} lives passed.\n", passed, count);
    if (!limited.empty())
        fmt::print("{} of them ended with a refusal at a stated limit (seeds {}).\n",
                   limited.size(), fmt::join(limited, " "));
    // A limit that most lives reach would leave nothing to test.
    const bool has_tested = count < kLivesForShare || limited.size() <= count / kLivesForShare;
    if (!has_tested) fmt::print("That is more than one in {}.\n", kLivesForShare);
    for (const auto& [kind, seeds] : failures)
        fmt::print("{:8} {} (seeds {})\n", seeds.size(), kind, fmt::join(seeds, " "));
    // The node reports the warnings of its read model to GoogleTest.
    return failures.empty() && has_tested && !testing::Test::HasFailure();
}

}  // namespace

int main(int argc, char** argv) {
    std::vector<std::string_view> arguments(argv + 1, argv + argc);
    const bool shrinks = std::erase(arguments, std::string_view{"--whole"}) == 0;
    const bool compares = std::erase(arguments, std::string_view{"--two-worlds"}) > 0;
    if (std::erase(arguments, std::string_view{"--answers"}) > 0)
        test_node::observe_answers(print_answer);
    if (arguments.size() == 2) {
        const auto first = parse_number(arguments[0]);
        const auto count = parse_number(arguments[1]);
        if (first && count) return run_lives(*first, *count, shrinks, compares) ? 0 : 1;
    }
    fmt::print(stderr, "{}", kUsage);
    return 2;
}
