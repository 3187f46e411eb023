// SPDX-License-Identifier: Apache-2.0
#include <utility>

#include "cli/command_line.hpp"
#include "launch/redirect_file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/background.hpp"
#include "programs/jotchain/commands/network/network_options.hpp"
#include "programs/jotchain/commands/network/setup_page.hpp"

namespace programs {

namespace {

void set_up_network(SetupOptions options) {
    check_node_options(options.node);
    if (!options.template_name.empty())
        options.network.contracts =
            setup::NetworkTemplate{options.template_name, options.network.protocol_version};
    static_cast<void>(
        setup::params_of(options.network));  // reports a mistake before the page opens
    const auto& common = options.node.common;
    const auto show_office = [&] {
        const auto link = find_sign_in_link(options.node);
        if (!common.json) print("Sign in at " + link);
        if (!options.no_open) launch::open_in_browser(link);
    };
    if (!std::exchange(options.node.detach, false)) return create_and_run(options, show_office);
    // The server of the page has threads, so the process must fork before that server starts.
    options.node.node.log_file = common.home + "/node.log";
    run_in_background([&](const auto& when_ready) { create_and_run(options, when_ready); });
    if (!common.json)
        print("The node runs in the background. Stop it with: jotchain stop --home " + common.home);
    show_office();
}

}  // namespace

void add_setup(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "setup",
         .summary = "Create a network in a browser, and run its node.",
         .details = "The command opens a page on which you name the network, choose its template "
                    "and whether only "
                    "members can read it, and make your wallet. "
                    "You become the only admin. The node gets a wallet of its own, which mines "
                    "and votes. The command then continues as `jotchain node --mine`, and takes "
                    "the same options.",
         .example = "jotchain setup --api-port 8001 --detach"});
    auto& options = command.make_options<SetupOptions>();
    command.add_flag("--no-open", options.no_open, "only print the link to the page");
    command.add_text("--template NAME|FILE", options.template_name,
                     "contracts with which the network begins: " + setup::list_template_names() +
                         ", or a source file (default: the page asks)");
    add_network_options(command, options.network);
    add_sheet_options(command, options.sheet);
    launch::add_node_options(command, options.node);
    command.set_action([&options] { set_up_network(options); });
}

}  // namespace programs
