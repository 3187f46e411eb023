// SPDX-License-Identifier: Apache-2.0
#include <unistd.h>

#include "api/status/node_info.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

void print_link(const cli::CommonOptions& common) {
    const auto network = common.node().get("/v1/network");
    print(text_of(network, "magnet"));
    // Only for people who copy the link from the terminal.  Scripts get nothing but the link.
    if (flag_of(network, "magnet_is_local") && ::isatty(STDOUT_FILENO) == 1)
        print_error(api::kLocalLinkNote);
}

}  // namespace

void add_network_link(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "network link",
                  .summary = "Print the magnet link with which other nodes join the network.",
                  .example = "jotchain join --home bob \"$(jotchain network link --home alice)\""});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { print_link(common); });
}

}  // namespace programs
