// SPDX-License-Identifier: Apache-2.0
#include <limits>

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
    CommonOptions common;
    std::int64_t from = 0;
    std::int64_t to = 0;
};

void export_blocks(const BlockExportOptions& options) {
    if (options.from > options.to)
        throw UsageError{"The first height must not be greater than the last one."};
    const auto url = node_url(options.common);
    if (const auto head = number_of(get(url, "/v1/status"), "height"); options.to > head)
        throw RefusedError{"The chain has only blocks 0 to " + std::to_string(head) + '.'};
    const auto exported =
        operator_credential(options.common.home, login_origin(options.common))
            .post("/v1/exports", Json::object({{"from", options.from}, {"to", options.to}}));
    if (options.common.json) return print_json(exported);
    print("The node has written blocks " + std::to_string(options.from) + " to " +
          std::to_string(options.to) + " to " + text_of(exported, "name") +
          " in its data directory.\ninfo-hash " + text_of(exported, "id"));
}

}  // namespace

void add_block_export(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "block export",
         .summary = "Write blocks to a file that BitTorrent clients can download.",
         .details = "The node writes the file blocks.txt and its torrent files to its data "
                    "directory. `jotchain verify` can verify the file if it begins with block 0.",
         .example = "jotchain block export 0 100"});
    auto& options = command.make_options<BlockExportOptions>();
    constexpr cli::Range kHeights{0, std::numeric_limits<std::int64_t>::max()};
    command.add_number("from", options.from, kHeights, "height of the first block").required();
    command.add_number("to", options.to, kHeights, "height of the last block").required();
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { export_blocks(options); });
}

}  // namespace programs
