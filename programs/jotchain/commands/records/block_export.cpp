// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <limits>
#include <optional>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/sign_in.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct BlockExportOptions {
    cli::CommonOptions common;
    std::int64_t from = 0;
    std::optional<std::int64_t> to;
};

/// Only a torrent from the API names a tracker, and many clients read only version 1.
void print_download_command(const std::string& origin) {
    const auto torrent = origin + "/v1/torrents/blocks.v1.torrent";
    print("torrent " + torrent);
    print("While the node runs, a BitTorrent client can download the file into another folder:");
    print(
        "  aria2c --follow-torrent=mem --seed-time=0 --enable-dht=false --allow-overwrite=true '" +
        torrent + "'");
}

void export_blocks(const BlockExportOptions& options) {
    if (options.to && options.from > *options.to)
        throw UsageError{"The first height must not be greater than the last one."};
    const auto status = options.common.node().get("/v1/status");
    const auto head = number_of(status, "height");
    const auto to =
        options.to.value_or(number_of(member_of(member_of(status, "finality"), "final"), "height"));
    if (to > head || options.from > head)
        throw RefusedError{fmt::format("The chain has only blocks 0 to {}.", head)};
    if (options.from > to)
        throw RefusedError{fmt::format(
            "Only blocks 0 to {} are final. To export later ones, also pass the last height.", to)};
    const auto node = options.common.node().at_login_origin();
    const auto exported = operator_credential(node).post(
        "/v1/exports", Json::object({{"from", options.from}, {"to", to}}));
    if (options.common.json) return print_json(exported);
    print(fmt::format("The node has written blocks {} to {} to {} in its data directory.",
                      options.from, to, text_of(exported, "name")));
    print("info-hash " + text_of(exported, "id"));
    if (status.find("closed") == nullptr || !flag_of(status, "closed"))
        return print_download_command(node.address());
    print("The network is closed, so BitTorrent clients get only an encrypted copy. To give "
          "someone the blocks, copy the file. It is not encrypted.");
}

}  // namespace

void add_block_export(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "block export",
         .summary = "Write blocks to a file that BitTorrent clients can download.",
         .details = "The node writes the file blocks.txt and its torrent files to its data "
                    "directory. In an open network, the command prints how to download the file. "
                    "`jotchain verify` can verify the file if it begins with block 0.",
         .example = "jotchain block export"});
    auto& options = command.make_options<BlockExportOptions>();
    constexpr cli::Range kHeights{0, std::numeric_limits<std::int64_t>::max()};
    command.add_number("from", options.from, kHeights, "height of the first block (default: 0)");
    command.add_number("to", options.to, kHeights,
                       "height of the last block (default: the last final block)");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { export_blocks(options); });
}

}  // namespace programs
