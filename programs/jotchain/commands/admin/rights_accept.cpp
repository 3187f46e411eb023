// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <string>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/rights_text.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct RightsAcceptOptions {
    cli::CommonOptions common;
    std::string contract;
    bool withdraws = false;
    bool yes = false;
};

void accept_rights(const RightsAcceptOptions& options) {
    const auto node = options.common.node().at_login_origin();
    const auto contract = request_register(node, options.contract);
    const auto lines = describe_read_rights(*contract);
    if (lines.empty())
        throw RefusedError{"The contract " + options.contract + " has no reading rights."};
    if (!options.withdraws) {
        for (const auto& line : lines) print_error(line);
        if (!options.yes)
            require_yes("Open the values of your organisation to its staff with these roles?",
                        "nothing was accepted");
    }
    // `sign_in` would prefer api.key, but the operator of a node is no manager.
    const auto login = log_in(*open_wallet(options.common), node, {"private"});
    const auto version = contract->version;
    const auto answer = Credential{node, text_of(login, "access_token")}.post(
        "/v1/rights/acceptances", Json::object({{"accepted", !options.withdraws},
                                                {"contract", options.contract},
                                                {"version", version}}));
    if (options.common.json) return print_json(answer);
    print(fmt::format(
        "On this node, the reading rights of {} version {} {} the values of your organisation.",
        options.contract, version, options.withdraws ? "no longer open" : "now open"));
}

}  // namespace

void add_rights_accept(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "rights accept",
         .summary = "Accept the reading rights of a contract for your organisation.",
         .details =
             "A manager does this on each node of the organisation, and for each version of "
             "the contract that no manager of it has proposed. Until then, these rights open "
             "none of its values. The command shows the rights, and asks first.",
         .example = "jotchain rights accept licences"});
    auto& options = command.make_options<RightsAcceptOptions>();
    command.add_text("contract", options.contract, "name of the contract").required();
    command.add_flag("--withdraw", options.withdraws, "withdraw the acceptance");
    command.add_flag("--yes", options.yes, "do not ask");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { accept_rights(options); });
}

}  // namespace programs
