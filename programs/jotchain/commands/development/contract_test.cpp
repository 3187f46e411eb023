// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <limits>
#include <thread>

#include "cli/command_line.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "workbench/coverage.hpp"
#include "workbench/fuzz.hpp"

namespace programs {

using namespace client;

namespace {

struct ContractTestOptions {
    std::string file;
    std::int64_t fuzz = 0;  // number of random calls
    std::int64_t seed = 1;
    bool watch = false;
    bool coverage = false;
};

/// Makes random calls.  Returns false if one of them stopped its program or broke an invariant.
bool run_fuzz(const Source& source, const ContractTestOptions& options) {
    const auto [failure, applied, never_applied] =
        workbench::fuzz(source.contract, options.fuzz, static_cast<std::uint64_t>(options.seed));
    if (!failure) {
        print(fmt::format("{} random calls with seed {}: each was applied or refused; {} applied",
                          options.fuzz, options.seed, applied));
        if (!never_applied.empty())
            print("  Never applied: " + join({never_applied.begin(), never_applied.end()}));
        return true;
    }
    print(fmt::format("FAILED  random call {} with seed {} {}", failure->number, options.seed,
                      failure->reason));
    print("  Statements of the last call, " + base::write_json(failure->last.action) + ':');
    for (const auto& line : trace_call(source, failure->last)) print("  " + line);
    print("To repeat it, add this test to " + source.file + ":\n\n" + failure->test + '\n');
    return false;
}

void print_line(const Source& source, int number, const std::string& remark) {
    auto text = lang::line_of(source.text, number);
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    print(fmt::format("  {}:{}: {:<8}  {}", source.file, number, remark, text));
}

/// Prints how much of each action the tests executed, and the lines that they missed.
void print_coverage(const Source& source) {
    const auto calls = workbench::measure(source.contract, workbench::run_tests(source.contract));
    for (const auto& action : workbench::compute_coverage(source.contract, calls)) {
        if (action.is_generated) {
            print(fmt::format("{}: generated; the tests applied {} call{}", action.action,
                              action.applied_calls, action.applied_calls == 1 ? "" : "s"));
            continue;
        }
        const auto missed =
            std::ranges::count(action.missed, 0U, &workbench::ActionCoverage::Line::reached);
        const auto partly = std::ssize(action.missed) - missed;
        print(fmt::format("{}: the tests executed {} of {} instructions{}", action.action,
                          action.reached, action.instructions,
                          action.missed.empty()
                              ? ""
                              : fmt::format("; they missed {} line{}, and parts of {}", missed,
                                            missed == 1 ? "" : "s", partly)));
        for (const auto& line : action.missed) {
            const auto reached = line.reached == 0
                                     ? std::string{"missed"}
                                     : fmt::format("{} of {}", line.reached, line.instructions);
            print_line(source, line.number, reached);
        }
    }
    const auto rules = workbench::find_untested_rules(source.contract, calls);
    if (!rules.empty()) print("These rules refused no call of the tests:");
    for (const auto& rule : rules) print_line(source, rule.line, rule.word);
}

/// Returns false if a test or a random call failed.
bool test_contract(const ContractTestOptions& options) {
    const auto source = compile_file(options.file);
    const auto report = run_tests(source);
    print(report.text);
    if (options.coverage) print_coverage(source);
    const bool fuzz_passed = options.fuzz == 0 || run_fuzz(source, options);
    return fuzz_passed && report.failed == 0;
}

/// Runs the tests again whenever the file changes.
[[noreturn]] void watch(const ContractTestOptions& options) {
    for (std::filesystem::file_time_type tested{};;) {
        std::error_code missing;  // some editors delete the file before they write the new one
        const auto changed = std::filesystem::last_write_time(options.file, missing);
        if (!missing && changed != tested) {
            tested = changed;
            try {
                test_contract(options);
            } catch (const std::runtime_error& error) {
                // The file does not compile, or an editor has deleted it in the meantime.
                print(error.what());
            }
        }
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    }
}

}  // namespace

void add_contract_test(cli::CommandLine& line) {
    auto& command = line.add({.name = "contract test",
                              .summary = "Run the tests in the source of a contract.",
                              .example = "jotchain contract test library.jot --fuzz 1000"});
    auto& options = command.make_options<ContractTestOptions>();
    constexpr cli::Range kCounts{0, std::numeric_limits<std::int64_t>::max()};
    command.add_text("file", options.file, "source of the contract").required();
    command.add_number(
        "--fuzz NUMBER", options.fuzz, kCounts,
        "also make this many calls with random arguments, and print a failure as a short test");
    command.add_number("--seed NUMBER", options.seed, kCounts,
                       "seed of the random arguments; the same seed gives the same calls");
    command.add_flag("--coverage", options.coverage,
                     "also show the lines that the tests did not execute, and the rules that they "
                     "did not break");
    command.add_flag("--watch", options.watch, "run the tests again whenever the file changes");
    command.set_action([&options] {
        if (options.watch) watch(options);
        if (!test_contract(options)) throw RefusedError{"Tests failed."};
    });
}

}  // namespace programs
