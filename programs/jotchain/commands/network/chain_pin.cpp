// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <filesystem>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/proving/trusted_blocks.hpp"
#include "launch/stored_blocks.hpp"
#include "node/files/pinned_block.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct ChainPinOptions {
    std::string block;  // HEIGHT.ID
    cli::CommonOptions common;
};

void pin_block(const ChainPinOptions& options) {
    const auto& home = options.common.home;
    const auto block = wire::parse_final(unwrap_hex_id(options.block));
    if (!block)
        throw UsageError{options.block + " does not identify a block. Use HEIGHT.ID, as printed by "
                                         "`jotchain chain`."};
    if (block->height.value == 0)
        throw UsageError{"Every chain of the network contains block 0. Choose a later block."};
    const auto network = find_home_network(home);
    if (!network)
        throw UsageError{home +
                         " does not belong to a network. Choose another directory with --home."};
    const auto dir = launch::lock_data_dir(home);
    const auto height = launch::find_height(home, block->id);
    const auto wanted = std::to_string(block->height.value);
    if (height && *height != block->height.value)
        throw UsageError{"This is the id of block " + std::to_string(*height) + ", not block " +
                         wanted + '.'};
    node::PinnedBlock{dir, *network}.change({block->height, block->id});
    print("After its next start, the node accepts only chains that contain block " + wanted + '.' +
          (height ? "" : " It does not have this block yet and will request it from its peers."));
    print("If it leaves blocks for this, it submits their transactions again. `jotchain status` "
          "lists those that are no longer valid, and `jotchain resubmit` signs them again. They "
          "then apply after the others, so check that they overwrite no newer values.");
    print("Never pin a chain whose transactions were already resubmitted: they would apply twice.");
}

}  // namespace

void add_chain_pin(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "chain pin",
         .summary = "Make a node accept only chains that contain this block.",
         .details =
             "Use this if nodes have different final blocks, and the operators have agreed on one "
             "chain. Pin the last final block of that chain. The node must not be running.",
         .example = "jotchain chain pin 812.0000003f…"});
    auto& options = command.make_options<ChainPinOptions>();
    command
        .add_text("block", options.block, "HEIGHT.ID of the block, as printed by `jotchain chain`")
        .required();
    add_common_options(command, options.common);
    command.set_action([&options] { pin_block(options); });
}

}  // namespace programs
