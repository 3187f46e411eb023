// SPDX-License-Identifier: Apache-2.0
#include <fmt/chrono.h>
#include <fmt/core.h>

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/proofs.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

void print_pin(const cli::CommonOptions& common) {
    const auto& node = common.node();
    const auto trust = get_trust(node);
    if (!trust.pin)
        throw RefusedError{
            "No block is final yet except block 0, whose id is the id of the network. Run this "
            "command again when `jotchain chain` shows a later final block."};
    if (common.json) return print_json(chain::to_json(trust));
    const auto block = node.get("/v1/blocks/" + trust.pin->id.hex());
    print_row("date", fmt::format("{:%Y-%m-%d}", fmt::gmtime(number_of(block, "iat"))));
    print_row("network", trust.network.hex());
    print_row("block", pin_text(*trust.pin));
    print("With these two ids, anyone can verify records of the ledger " +
          text_of(node.get("/v1/network"), "name") + ", even when the network no longer exists.");
    // To stderr, because it is not part of the text.
    print_error(
        "Publish this text once a year where it will last, for example in an official journal and "
        "on your website.");
}

}  // namespace

void add_network_pin(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "network pin",
         .summary = "Print a notice with the last final block. Publish it once a year.",
         .details =
             "Anyone who knows a published block can verify all older records without any "
             "signature, "
             "and later ones without the keys of earlier witnesses. `jotchain proof --pin` and "
             "`jotchain verify --pin` take the block as HEIGHT.ID.",
         .example = "jotchain network pin"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { print_pin(common); });
}

}  // namespace programs
