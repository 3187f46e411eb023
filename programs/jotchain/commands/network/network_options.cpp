// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/network_options.hpp"

namespace programs {

void add_network_options(cli::Command& command, setup::NewNetwork& options) {
    command.add_number("--interval SECONDS", options.interval_seconds, {1, 3600},
                       "intended time to mine a block with the full proof of work");
    command.add_number("--difficulty NUMBER", options.difficulty, {0, std::int64_t{1} << 52},
                       "lowest difficulty, with which the network starts: the expected number of "
                       "attempts to mine a block (default: what one thread of this machine does in "
                       "a second)");
    command.add_number(
        "--miner-spacing NUMBER", options.miner_spacing, {1, 64},
        "a miner may mine only one block in any run of this many blocks; the effective "
        "value is at most half the number of miners, rounded up");
    command.add_number(
        "--private-keep-seconds SECONDS", options.private_keep_seconds, {0, 31'536'000},
        "how long nodes keep a private value after a contract has cleared or replaced it");
    command.add_number(
        "--segment-blocks NUMBER", options.segment_blocks, {1, 1'000'000},
        "number of blocks after which a segment file ends, if they took as many seconds");
    command.add_number("--protocol-version NUMBER", options.protocol_version,
                       {1, ledger::highest_protocol_version()},
                       "version of the protocol, from " + std::to_string(setup::kOldestNewVersion) +
                           " on");
    command.add_list("--set NAME=VALUE", options.changes,
                     "set this parameter, whatever the other options say. Repeat the option for "
                     "each parameter.");
}

}  // namespace programs
