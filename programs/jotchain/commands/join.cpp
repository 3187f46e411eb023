// SPDX-License-Identifier: Apache-2.0
#include "base/bencode.hpp"
#include "base/torrent.hpp"
#include "node/http_client.hpp"
#include "programs/jotchain/background.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/run_node.hpp"

namespace programs {

namespace {

struct JoinOptions {
    NodeOptions node;
    std::string link;
};

/// Reads a magnet link, a .torrent file, or the HTTP address of one.  Adds their trackers to
/// `trackers`.
wire::Magnet read_link(const std::string& link, std::vector<std::string>& trackers) {
    if (link.empty())
        throw UsageError{"The link is empty. If another command should have printed it, check that "
                         "its node is running."};
    if (link.starts_with("magnet:")) {
        const auto magnet = wire::parse_magnet(link);
        if (!magnet)
            throw RefusedError{
                std::string{RefusedError{base::Refusal{magnet.fault()}}.what()} +
                ". The link may be incomplete. Copy the whole link, and put it in quotes."};
        trackers.insert(trackers.end(), magnet->trackers.begin(), magnet->trackers.end());
        return *magnet;
    }
    const bool remote = link.starts_with("http://") || link.starts_with("https://");
    // The file decides which network is joined, so an unknown certificate is not enough.
    const std::string text = remote ? node::http_request("GET", link, {}, node::kHttpTimeoutSeconds,
                                                         node::FirstUse::refuse)
                                          .body
                                    : read_text(link);
    const auto torrent = base::read_torrent(text);
    if (!torrent || !torrent->v2)
        throw RefusedError{
            base::Refusal{base::Fault::bad_torrent, link + " is not a BitTorrent v2 file"}};
    const auto fields = base::parse_bencode(text);
    if (const auto* announce = fields->find("announce"); announce && announce->bytes())
        trackers.push_back(*announce->bytes());
    return {*torrent->v2, {}, {}, {}};
}

void join_network(JoinOptions options) {
    const auto magnet = read_link(options.link, options.node.node.trackers);
    run_node(options.node, &magnet);
    if (options.node.detach && !options.node.node.only_join) wait_for_sync(options.node.common);
}

}  // namespace

void add_join(CommandLine& line) {
    auto& command =
        line.add({.name = "join",
                  .summary = "Join a network with its magnet link, and run the node.",
                  .details = "The node downloads and verifies the blocks of the network. In a "
                             "large network, it starts from a snapshot of the records and verifies "
                             "older blocks in the background. With --detach, the "
                             "command returns when the node has all blocks of its peers.",
                  .example = "jotchain join 'magnet:?xt=urn:btmh:1220…'"});
    auto& options = command.make_options<JoinOptions>();
    command
        .add_text("link", options.link,
                  "magnet link, .torrent file, or the HTTPS address of a .torrent file")
        .required();
    command.add_flag("--only", options.node.node.only_join,
                     "end after blocks 0 to 2, which define the network, have been downloaded and "
                     "verified. `jotchain node` downloads the others.");
    command.add_flag("--full", options.node.node.full,
                     "validate all blocks in order, and do not start from a snapshot. The data "
                     "directory remembers this.");
    add_node_options(command, options.node);
    command.set_action([&options] { join_network(options); });
}

}  // namespace programs
