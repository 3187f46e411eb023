// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <filesystem>

#include "base/time_text.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "launch/stored_blocks.hpp"
#include "node/files/dropped_blocks.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/data_format.hpp"

namespace programs {

using namespace client;

namespace {

struct ChainDropOptions {
    bool yes = false;
    cli::CommonOptions common;
};

void drop_future_blocks(const ChainDropOptions& options) {
    const auto& home = options.common.home;
    if (!std::filesystem::exists(home + "/registration_blocks.txt"))
        throw UsageError{home + " does not belong to a network. Choose another one with --home."};
    const auto lock = launch::lock_data_dir(home);
    store::check_data_format(home);
    const auto blocks = launch::find_future_blocks(home);
    const auto earlier = node::read_dropped_blocks(home);
    std::set<base::BlockId> first;
    for (const auto& [id, header] : blocks) {
        if (header.height.value <= 2)
            throw RefusedError{"The clock is behind the first blocks of the network. Set it."};
        if (!blocks.contains(header.prev) && !earlier.contains(id)) first.insert(id);
    }
    if (first.empty()) throw RefusedError{"The node has no blocks from the future."};
    const auto& from = blocks.at(*first.begin());
    const auto what = fmt::format("{} blocks, from block {} with the time {} on", blocks.size(),
                                  from.height.value, base::utc_text(from.iat));
    if (!options.yes)
        throw UsageError{fmt::format(
            "The clock shows {}. If that is right, this gives up {}, with their records, even "
            "final ones. Make a backup, and then add --yes.",
            base::utc_text(now()), what)};
    // The ids come last, so that the command can be repeated after a crash.
    std::filesystem::remove_all(home + "/state");
    std::filesystem::remove(home + "/votes.json");
    node::add_dropped_blocks(home, std::move(first));
    if (options.common.json)
        return print_json(base::Json::object({{"dropped", std::ssize(blocks)}}));
    print("The node gives up " + what +
          ". If finality needs its votes, start it once with --vote-without-history.");
}

}  // namespace

void add_chain_drop_future(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "chain drop-future",
         .summary = "Give up the blocks that a node has got while its clock was ahead.",
         .details = "Set the clock and stop the node first. The records in these blocks are lost, "
                    "and the node forgets its votes. Do this on each node that has the blocks. "
                    "Without --yes, the command only says what it would give up.",
         .example = "jotchain chain drop-future --yes"});
    auto& options = command.make_options<ChainDropOptions>();
    command.add_flag("--yes", options.yes, "give up the blocks");
    add_common_options(command, options.common);
    command.set_action([&options] { drop_future_blocks(options); });
}

}  // namespace programs
