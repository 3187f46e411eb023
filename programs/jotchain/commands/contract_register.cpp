// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <utility>

#include "ledger/actions.hpp"
#include "ledger/limits.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/contract_source.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/sealing.hpp"
#include "programs/jotchain/transactions.hpp"
#include "programs/jotchain/wallet_files.hpp"

namespace programs {

using base::Json;

namespace {

struct ContractRegisterOptions {
    CommonOptions common;
    std::string file;
};

/// Returns true if one transaction can propose all these actions as a change.
bool fit_in_transaction(const std::vector<Json>& actions, jose::Signer& signer,
                        std::int64_t gas_max) {
    constexpr std::size_t kReserve = 100;  // bytes; the real token has longer numbers
    const auto proposal = Json::object({{"action", "propose_change"}, {"actions", actions}});
    const auto token = jose::sign_token(signer, jose::Typ::transaction,
                                        ledger::tx_payload({{}, 1, {}, {}, {proposal}}));
    const auto bytes = token.size() + kReserve;
    const auto gas = ledger::kTxGas + ledger::kTokenByteGas * static_cast<std::int64_t>(bytes) +
                     ledger::gas_of(*ledger::find_protocol_action("propose_change"), proposal);
    return actions.size() <= ledger::kActionsMax && bytes <= ledger::kEntryBytesMax &&
           gas <= gas_max;
}

/// Registers the actions in as few transactions as possible, so that other admins need not approve
/// each action.
void register_contract(const ContractRegisterOptions& options) {
    const auto& common = options.common;
    const auto source = compile_file(options.file);
    const auto tests = run_tests(source);
    (common.json ? print_error : print)(tests.text);
    if (tests.failed > 0) throw RefusedError{"Nothing was registered, because tests failed."};
    const auto url = node_url(common);
    const auto gas_max = number_of(member_of(get(url, "/v1/network"), "params"), "tx_gas_max");
    const auto signer = open_wallet(common);
    std::vector<Json> together;
    for (const auto& action : source.contract.actions) {
        auto one = ledger::register_function_action(function_token(*signer, action, source.text));
        together.push_back(one);
        if (together.size() > 1 && !fit_in_transaction(together, *signer, gas_max)) {
            together.pop_back();
            submit_actions(common, *signer, std::exchange(together, {std::move(one)}));
        }
        if (!common.json) print(fmt::format("{} version {}", action.name, action.version));
    }
    submit_actions(common, *signer, std::move(together));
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
