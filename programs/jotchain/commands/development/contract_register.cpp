// SPDX-License-Identifier: Apache-2.0
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/sealing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/function_registration.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractRegisterOptions {
    CommonOptions common;
    std::string file;
};

void register_contract(const ContractRegisterOptions& options) {
    const auto& common = options.common;
    const auto source = compile_file(options.file);
    const auto tests = run_tests(source);
    (common.json ? print_error : print)(tests.text);
    if (tests.failed > 0) throw RefusedError{"Nothing was registered, because tests failed."};
    (void)node_url(common);  // if there is no node, do not ask for the passphrase
    std::vector<Json> payloads;
    payloads.reserve(source.contract.actions.size());
    for (const auto& action : source.contract.actions)
        payloads.push_back(lang::payload(action, source.text));
    register_functions(common, *open_wallet(common), payloads);
    for (const auto& role : find_reader_roles(source.contract.file))
        print_error("note: This contract has private values. Make sure that at least two members "
                    "can read them: jotchain roles WALLET --give " +
                    role);
}

}  // namespace

void add_contract_register(CommandLine& line) {
    auto& command = line.add(
        {.name = "contract register",
         .summary = "Register the actions of a contract in the network.",
         .details = "Only admins can do this. The command first runs the tests of the contract. An "
                    "action replaces its registered version only if its own version is higher.",
         .example = "jotchain contract register library.jot"});
    auto& options = command.make_options<ContractRegisterOptions>();
    command.add_text("file", options.file, "source of the contract").required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { register_contract(options); });
}

}  // namespace programs
