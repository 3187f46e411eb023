// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <limits>
#include <thread>

#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/command_line.hpp"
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

/// Makes random calls.  Returns false if one of them stopped its program, instead of being applied
/// or refused.
bool run_fuzz(const Source& source, const ContractTestOptions& options) {
    const auto failure =
        workbench::fuzz(source.contract, options.fuzz, static_cast<std::uint64_t>(options.seed));
    if (!failure) {
        print(fmt::format("{} random calls with seed {}: each was applied or refused", options.fuzz,
                          options.seed));
        return true;
    }
    const auto& name = *failure->action.find("action")->string();
    print(fmt::format("FAILED  random call {} with seed {} stopped the program: {}\n  {}:{}: {}",
                      failure->number, options.seed, failure->report.refusal, source.file,
                      find_action(source, name).line_of(failure->report.result.pc),
                      base::write_json(failure->action)));
    print("  Records before the call: " + base::write_json(failure->before.to_json()));
    for (const auto& line : trace_call(source, failure->action, failure->caller, failure->before))
        print("  " + line);
    return false;
}

/// Prints how much of each action the tests executed, and the lines that they missed.
void print_coverage(const Source& source) {
    const auto calls = workbench::measure(source.contract, workbench::run_tests(source.contract));
    for (const auto& action : workbench::compute_coverage(source.contract, calls)) {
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
            auto text = lang::line_of(source.text, line.number);
            text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
            const auto reached = line.reached == 0
                                     ? std::string{"missed"}
                                     : fmt::format("{} of {}", line.reached, line.instructions);
            print(fmt::format("  {}:{}: {:<8}  {}", source.file, line.number, reached, text));
        }
    }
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

void add_contract_test(CommandLine& line) {
    auto& command = line.add({.name = "contract test",
                              .summary = "Run the tests in the source of a contract.",
                              .example = "jotchain contract test library.jot --fuzz 1000"});
    auto& options = command.make_options<ContractTestOptions>();
    constexpr Range kCounts{0, std::numeric_limits<std::int64_t>::max()};
    command.add_text("file", options.file, "source of the contract").required();
    command.add_number("--fuzz NUMBER", options.fuzz, kCounts,
                       "also make this many calls with random arguments");
    command.add_number("--seed NUMBER", options.seed, kCounts,
                       "seed of the random arguments; the same seed gives the same calls");
    command.add_flag("--coverage", options.coverage,
                     "also show the lines that the tests did not execute");
    command.add_flag("--watch", options.watch, "run the tests again whenever the file changes");
    command.set_action([&options] {
        if (options.watch) watch(options);
        if (!test_contract(options)) throw RefusedError{"Tests failed."};
    });
}

}  // namespace programs
