// SPDX-License-Identifier: Apache-2.0
#include "client/client.hpp"
#include "client/errors.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/contract_registration.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractDiffOptions {
    CommonOptions common;
    std::string file;
};

void print_contract_difference(const ContractDiffOptions& options) {
    const auto source = compile_file(options.file);
    if (source.contract.file.name.empty())
        throw UsageError{options.file +
                         " declares no contract. Begin it with `contract NAME version N;`."};
    const ComparedContract contract{node_url(options.common), source};
    const auto& difference = contract.difference;
    const auto obstacles =
        contract.is_registered ? std::vector<std::string>{} : difference.obstacles;
    if (options.common.json)
        return print_json(
            Json::object({{"needs_adopt", !difference.takeovers.empty()},
                          {"obstacles", ledger::strings_to_json(obstacles)},
                          {"registered", contract.is_registered},
                          {"sentences", ledger::strings_to_json(difference.sentences)}}));
    if (contract.is_registered) return print("This version of the contract is registered already.");
    print(contract.heading);
    for (const auto& sentence : difference.sentences) print("  " + sentence);
    if (difference.sentences.empty()) print("  Its actions and collections stay as they are.");
    for (const auto& sentence : obstacles) print("It cannot be registered: " + sentence);
    if (obstacles.empty() && !difference.takeovers.empty())
        print("`jotchain contract register` needs --adopt for this.");
}

}  // namespace

void add_contract_diff(CommandLine& line) {
    auto& command = line.add({.name = "contract diff",
                              .summary = "Say what the registration of a contract would change.",
                              .details = "Admins read the same sentences before they approve it.",
                              .example = "jotchain contract diff library.jot"});
    auto& options = command.make_options<ContractDiffOptions>();
    command.add_text("file", options.file, "source of the contract").required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { print_contract_difference(options); });
}

}  // namespace programs
