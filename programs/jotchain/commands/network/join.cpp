// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "client/links/join_link.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/wallet_files.hpp"
#include "node/snapshot/admission.hpp"
#include "programs/jotchain/cli/post_option.hpp"
#include "programs/jotchain/commands/network/background.hpp"
#include "programs/jotchain/commands/network/run_node.hpp"

namespace programs {

using namespace client;

namespace {

struct JoinOptions {
    launch::NodeOptions node;
    std::string link;
};

void join_network(JoinOptions options) {
    const auto magnet = read_join_link(options.link, options.node.node.trackers);
    if (!options.node.join_name.empty()) check_name(options.node.join_name);
    if (!options.node.organisation.empty()) check_organisation_id(options.node.organisation);
    run_node(options.node, &magnet);
    const bool waits =
        std::filesystem::exists(options.node.common.home + '/' + node::kAdmissionFile);
    if (!options.node.detach || options.node.node.only_join || waits) return;
    wait_for_sync(options.node.common);
    warn_of_missing_role(options.node.common);
}

}  // namespace

void add_join(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "join",
                  .summary = "Join a network with its magnet link, and run the node.",
                  .details = "The node downloads and verifies the blocks of the network. In a "
                             "large network, it starts from a snapshot of the records and verifies "
                             "older blocks in the background. With --detach, the "
                             "command returns when the node has all blocks of its peers. A closed "
                             "network needs a wallet. If that is not admitted yet, the node sends "
                             "a request to join, prints its code, and waits.",
                  .example = "jotchain join 'magnet:?xt=urn:btmh:1220…'"});
    auto& options = command.make_options<JoinOptions>();
    command
        .add_text("link", options.link,
                  "magnet link, .torrent file, or the HTTPS address of a .torrent file")
        .required();
    command.add_flag(
        "--only", options.node.node.only_join,
        "end after the first blocks, which define the network, have been downloaded and "
        "verified. `jotchain node` downloads the others.");
    command.add_flag("--full", options.node.node.full,
                     "validate all blocks in order, and do not start from a snapshot. The data "
                     "directory remembers this.");
    command.add_text("--name NAME", options.node.join_name,
                     "name in the request to join a closed network (default: the name from "
                     "`jotchain wallet new`)");
    const auto organisation =
        command.add_text("--organisation ID", options.node.organisation,
                         "ask to join a closed network as staff of this organisation");
    add_post_option(command, options.node.post, organisation);
    launch::add_node_options(command, options.node);
    command.set_action([&options] { join_network(options); });
}

}  // namespace programs
