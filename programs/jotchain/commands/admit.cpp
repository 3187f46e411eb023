// SPDX-License-Identifier: Apache-2.0
#include "ledger/tx.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/members.hpp"
#include "programs/jotchain/transactions.hpp"
#include "programs/jotchain/wallet_files.hpp"

namespace programs {

namespace {

struct AdmitOptions {
    CommonOptions common;
    std::string token_file;
    std::vector<std::string> roles;
    bool new_role = false;
};

void admit(const AdmitOptions& options) {
    const auto token = read_wallet_token(options.token_file);
    if (!options.new_role) check_roles(node_url(options.common), options.roles);
    submit_actions(options.common, {ledger::register_wallet_action(
                                       token, {options.roles.begin(), options.roles.end()})});
}

}  // namespace

void add_admit(CommandLine& line) {
    auto& command =
        line.add({.name = "admit",
                  .summary = "Register a wallet with its wallet token.",
                  .details = "Only admins can do this. The owner of the wallet creates the "
                             "token with `jotchain wallet token`.",
                  .example = "jotchain admit bob.token --role miner"});
    auto& options = command.make_options<AdmitOptions>();
    command.add_text("file", options.token_file, "file with the wallet token").required();
    command.add_list("--role ROLE", options.roles,
                     "role of the wallet: admin, miner, witness, or a role that a contract uses. "
                     "Repeat the option for each role.");
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { admit(options); });
}

}  // namespace programs
