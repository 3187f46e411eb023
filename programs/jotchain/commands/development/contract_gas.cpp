// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <map>

#include "cli/command_line.hpp"
#include "client/contract_source.hpp"
#include "client/contracts/contract_costs.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "workbench/coverage.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractGasOptions {
    std::string file;
    bool check = false;
    bool write = false;
    bool json = false;
};

void show_highest_costs(const ContractGasOptions& options, const Source& source) {
    const auto calls = workbench::measure(source.contract, workbench::run_tests(source.contract));
    struct Highest {
        std::int64_t calls = 0;
        std::int64_t gas = 0;
        std::int64_t instructions = 0;
    };
    std::map<std::string, Highest> actions;
    for (const auto& call : calls) {
        if (!call.applied) continue;
        auto& highest = actions[call.action];
        ++highest.calls;
        highest.gas = std::max(highest.gas, call.gas);
        highest.instructions = std::max(highest.instructions, call.instructions);
    }
    auto all = Json::object();
    for (const auto& [name, highest] : actions) {
        all.set(name, Json::object({{"calls", highest.calls},
                                    {"gas", highest.gas},
                                    {"instructions", highest.instructions}}));
        if (!options.json)
            print(fmt::format("{:<24} gas {:>6}   instructions {:>5}   (highest of {} call{})",
                              name, highest.gas, highest.instructions, highest.calls,
                              highest.calls == 1 ? "" : "s"));
    }
    if (options.json) return print_json(all);
    for (const auto& action : source.contract.actions)
        if (!actions.contains(action.name))
            print(fmt::format("{:<24} no test applies it", action.name));
}

void run_contract_gas(const ContractGasOptions& options) {
    const auto source = compile_file(options.file);
    if (!options.write && !options.check) return show_highest_costs(options, source);
    const auto calls = measure_calls(source);
    const auto file = costs_file(source.file);
    if (options.write) {
        write_costs(source, calls);
        return print(fmt::format("Wrote the costs of {} calls to {}.", calls.size(), file));
    }
    check_costs(source, calls);
    print(fmt::format("The costs of all {} calls match {}.", calls.size(), file));
}

}  // namespace

void add_contract_gas(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract gas",
         .summary = "Show the highest cost of each action in the tests.",
         .details =
             "With --write and --check, you notice when a change of the contract makes calls "
             "more expensive.",
         .example = "jotchain contract gas library.jot --check"});
    auto& options = command.make_options<ContractGasOptions>();
    command.add_text("file", options.file, "source of the contract").required();
    const auto json = command.add_flag("--json", options.json, "print JSON");
    const auto write = command.add_flag(
        "--write", options.write, "write the cost of each call to NAME.gas beside the source");
    command
        .add_flag(
            "--check", options.check,
            "compare the cost of each call with NAME.gas; the exit status is 1 if any differs")
        .excludes(write)
        .excludes(json);
    command.set_action([&options] { run_contract_gas(options); });
}

}  // namespace programs
