// SPDX-License-Identifier: Apache-2.0
#include "api/request.hpp"
#include "base/percent.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct BlockOptions {
    cli::CommonOptions common;
    std::string block;
};

void show_block(const BlockOptions& options) {
    const auto& node = options.common.node();
    auto block = options.block;
    if (block.empty()) block = std::to_string(number_of(node.get("/v1/status"), "height"));
    print_json(node.get("/v1/blocks/" + base::percent_encode(block)));
}

}  // namespace

void add_block(cli::CommandLine& line) {
    auto& command = line.add({.name = "block",
                              .summary = "Show a block and its transactions.",
                              .details = "The output is JSON.",
                              .example = "jotchain block 7"});
    auto& options = command.make_options<BlockOptions>();
    command.add_text("block", options.block, "height or id of the block (default: the last block)");
    add_common_options(command, options.common, {.node = true});
    command.set_action([&options] { show_block(options); });
}

}  // namespace programs
