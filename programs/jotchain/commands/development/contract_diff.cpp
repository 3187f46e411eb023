// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/errors.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractDiffOptions {
    cli::CommonOptions common;
    std::string file;
    std::string from;
};

void print_difference_as_text(const ComparedContract& contract) {
    const auto& difference = contract.difference;
    if (contract.is_registered) return print("This version of the contract is registered already.");
    print(contract.heading);
    for (const auto& sentence : difference.sentences) print("  " + sentence.text);
    if (difference.sentences.empty()) print("  Its actions and collections stay as they are.");
    for (const auto& sentence : difference.obstacles)
        print("It cannot be registered: " + sentence.text);
    if (difference.obstacles.empty() && !difference.takeovers.empty())
        print("`jotchain contract register` needs --adopt for this.");
}

void print_contract_difference(const ContractDiffOptions& options) {
    const auto source =
        compile_file(options.file, options.from.empty() ? request_generation(options.common.node())
                                                        : lang::kGeneration);
    if (source.contract.file.name.empty())
        throw UsageError{options.file +
                         " declares no contract. Begin it with `contract NAME version N;`."};
    auto contract = options.from.empty()
                        ? ComparedContract{options.common.node(), source}
                        : ComparedContract{compile_earlier_file(options.from), source};
    auto& difference = contract.difference;
    if (contract.is_registered) difference.obstacles.clear();
    if (options.common.json)
        print_json(Json::object(
            {{"needs_adopt", !difference.takeovers.empty()},
             {"obstacles", ledger::strings_to_json(list_english(difference.obstacles))},
             {"registered", contract.is_registered},
             {"sentences", ledger::strings_to_json(list_english(difference.sentences))}}));
    else
        print_difference_as_text(contract);
    if (options.from.empty())
        for (const auto& warning : describe_unconverted(options.common.node(), contract))
            print_error("warning: " + warning);
    if (!difference.obstacles.empty()) throw ExitCode{1};
}

}  // namespace

void add_contract_diff(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract diff",
         .summary = "Say what the registration of a contract would change.",
         .details =
             "Admins read the same sentences before they approve it. The exit status is 1 if the "
             "contract cannot be registered, for example because it could break records.",
         .example = "jotchain contract diff library.jot"});
    auto& options = command.make_options<ContractDiffOptions>();
    command.add_text("file", options.file, "source of the contract").required();
    command.add_text("--from FILE", options.from,
                     "compare with this earlier source, without a node");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { print_contract_difference(options); });
}

}  // namespace programs
