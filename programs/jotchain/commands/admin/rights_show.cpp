// SPDX-License-Identifier: Apache-2.0
#include <string>

#include "cli/common_options.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/rights_text.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

struct RightsShowOptions {
    cli::CommonOptions common;
    std::string person;
};

void show_rights(const RightsShowOptions& options) {
    const auto& node = options.common.node();
    std::string path = "/v1/rights";
    if (!options.person.empty()) path += "?wallet=" + client::find_wallet_id(node, options.person);
    const auto answer = node.get_signed_in(path);
    if (options.common.json) return print_json(answer);
    for (const auto& line : client::describe_rights(answer)) print(line);
}

}  // namespace

void add_rights_show(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "rights show",
         .summary = "Show what a person may see and change in each table.",
         .details = "Reading depends on the node, so the answer holds for this one. It also says "
                    "which reading rights wait for a manager. Handwritten actions have their own "
                    "roles, which `jotchain actions` shows.",
         .example = "jotchain rights show bob"});
    auto& options = command.make_options<RightsShowOptions>();
    command.add_text("person", options.person,
                     "the id or the name of a wallet (default: yours, or that of your own node)");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { show_rights(options); });
}

}  // namespace programs
