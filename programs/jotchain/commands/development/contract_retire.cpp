// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractRetireOptions {
    cli::CommonOptions common;
    std::string name;
};

void submit_retirement(const ContractRetireOptions& options) {
    const auto& name = options.name;
    const auto record =
        options.common.node().find("/v1/state/epochs/contract." + base::percent_encode(name));
    if (!record)
        throw UsageError{"There is no contract " + name + ". `jotchain contract list` shows all."};
    if (record->find("retired"))
        throw RefusedError{"The contract " + name + " is retired already."};
    submit_actions(options.common, {Json::object({{"action", "contract.retire"}, {"name", name}})});
}

}  // namespace

void add_contract_retire(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract retire",
         .summary = "Retire all actions of a contract.",
         .details =
             "Only admins can do this. Its records stay. A higher version brings the contract "
             "back, and another contract can take over its names.",
         .example = "jotchain contract retire library"});
    auto& options = command.make_options<ContractRetireOptions>();
    command.add_text("name", options.name, "name of the contract").required();
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_retirement(options); });
}

}  // namespace programs
