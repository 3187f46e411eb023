// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/setup.hpp"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>

#include "cli/command_line.hpp"
#include "hosting/pending_setup.hpp"
#include "launch/redirect_file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/background.hpp"
#include "programs/jotchain/commands/network/network_options.hpp"
#include "programs/jotchain/commands/network/run_node.hpp"
#include "programs/jotchain/commands/network/setup_domain.hpp"
#include "programs/jotchain/commands/network/setup_page.hpp"
#include "setup/invitation.hpp"

namespace programs {

namespace {

struct SetupCommandOptions {
    SetupOptions page;
    DomainOptions server;
};

/// An empty variable in a script must not start a node in the foreground.
bool is_given(const cli::Command& command, std::string_view name) {
    const auto& options = command.option_infos();
    return !command.given_values(*std::ranges::find(options, name, &cli::OptionInfo::name)).empty();
}

/// Reports a mistake before the page opens, and compiles the template.
void check_setup_options(SetupOptions& options) {
    check_node_options(options.node);
    setup::require_present_version(options.network.protocol_version);
    if (!options.template_name.empty()) {
        setup::require_offered(options.template_name);
        options.network.contracts =
            setup::NetworkTemplate{options.template_name, options.network.protocol_version};
    }
    static_cast<void>(setup::params_of(options.network));
}

void set_up_network(SetupOptions options) {
    const auto& common = options.node.common;
    const auto show_office = [&](const std::string& link) {
        if (!common.json) print("Sign in at " + link);
        if (!options.no_open) launch::open_in_browser(link);
    };
    if (!std::exchange(options.node.detach, false)) return create_and_run(options, show_office);
    // The server of the page has threads, so the process must fork before that server starts.
    options.node.node.log_file = common.home + "/node.log";
    run_in_background([&](const auto& when_ready) {
        create_and_run(options, [&](const std::string&) { when_ready(); });
    });
    if (!common.json)
        print("The node runs in the background. Stop it with: jotchain stop --home " + common.home);
    show_office(find_sign_in_link(options.node));
}

}  // namespace

void finish_setup_and_run(launch::NodeOptions options) {
    const auto home = options.common.home;
    std::error_code ignored;  // the node reports a directory that it cannot use
    if (std::filesystem::remove(home + '/' + hosting::kOnlyMemberFile, ignored))
        options.node.only_member = true;
    hosting::remove_finished_setup(home);
    auto pending = hosting::read_pending_setup(home);
    if (!pending || options.detach) return run_node(std::move(options), nullptr);
    SetupOptions page;
    page.node = std::move(options);
    page.network = std::move(pending->network);
    page.template_name = pending->template_name;
    page.invitation = pending->invitation;
    page.public_link = pending->link;
    check_setup_options(page);
    create_and_run(std::move(page),
                   [&home](const std::string&) { hosting::remove_finished_setup(home); });
}

void add_setup(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "setup",
         .summary = "Create a network in a browser, and run its node.",
         .details = "The command opens a page on which you name the network, choose its template "
                    "and whether only "
                    "members can read it, and make your wallet. "
                    "You become the only admin. The node gets a wallet of its own, which mines "
                    "and votes. The command then continues as `jotchain node --mine`, and takes "
                    "the same options. With --domain, it shows and performs the steps that make "
                    "this machine a server, prints the link to the page, and returns. You can "
                    "repeat it after a failure, and to repair or upgrade the server.",
         .example = "jotchain setup --api-port 8001 --detach"});
    auto& all = command.make_options<SetupCommandOptions>();
    auto& options = all.page;
    add_domain_options(command, all.server);
    const auto join = command.add_text(
        "--join LINK", options.invitation,
        "join a network as a further organisation, or as a further server of one, with the link of "
        "`jotchain organisation invite`");
    command.add_flag("--no-open", options.no_open, "only print the link to the page");
    command
        .add_text("--template NAME|FILE", options.template_name,
                  "contracts with which the network begins: " + setup::list_template_names() +
                      ", or a source file (default: the page asks)")
        .excludes(join);
    add_network_options(command, options.network);
    add_sheet_options(command, options.sheet);
    launch::add_node_options(command, options.node);
    command.set_action([&command, &all] {
        if (all.server.only_prepares) return prepare_service();
        if (is_given(command, "--join")) setup::parse_invitation(all.page.invitation);
        check_setup_options(all.page);
        if (is_given(command, "--domain")) return set_up_server(command, all.server, all.page);
        set_up_network(all.page);
    });
}

}  // namespace programs
