// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "api/status/node_info.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

void show_network(const cli::CommonOptions& common) {
    const auto network = common.node().get("/v1/network");
    if (common.json) return print_json(network);
    print_row("name", text_of(network, "name"));
    print_row("id", text_of(network, "id"));
    print_row("magnet link", text_of(network, "magnet"));
    print_row("v1 magnet link", text_of(network, "magnet_v1"));
    if (flag_of(network, "magnet_is_local")) print_row("", api::kLocalLinkNote);
    std::string functions;
    for (const auto& name : texts_of(network, "functions"))
        functions += (functions.empty() ? "" : ", ") + name;
    print_row("functions", functions);
}

}  // namespace

void add_network_show(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "network show",
                  .summary = "Show the id, the magnet links and the functions of the network.",
                  .details = "Other nodes join with the magnet link. The v1 link is for BitTorrent "
                             "clients that do not support BitTorrent v2.",
                  .example = "jotchain network show"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { show_network(common); });
}

}  // namespace programs
