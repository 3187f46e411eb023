// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// Prints a block as HEIGHT.ID, which `chain pin` takes.
void print_block_row(const char* name, const Json& block, const std::string& details = {}) {
    print(fmt::format("{:<11}{}.{}{}", name, number_of(block, "height"), text_of(block, "id"),
                      details));
}

void show_chain(const cli::CommonOptions& common) {
    const auto chain = common.node().get("/v1/chain");
    if (common.json) return print_json(chain);
    const Json& head = member_of(chain, "head");
    const auto& branches = list_of(chain, "branches");
    print_block_row("head", head, "  work " + text_of(head, "work"));
    print_block_row("justified", member_of(chain, "justified"));
    print_block_row("final", member_of(chain, "final"));
    for (const Json& branch : branches) {
        const auto blocks = number_of(branch, "blocks");
        print_block_row("branch", branch,
                        fmt::format("  work {}, {} block{} after block {}", text_of(branch, "work"),
                                    blocks, blocks == 1 ? "" : "s",
                                    number_of(member_of(branch, "fork"), "height")));
    }
    if (branches.empty()) print("There are no other branches above the final block.");
    if (flag_of(chain, "conflict"))
        print(
            "Two thirds of the witnesses have also voted for another chain. `jotchain status` says "
            "what to do.");
}

}  // namespace

void add_chain(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "chain",
         .summary = "Show the last block, the last final block, and other branches.",
         .details =
             "Each block is shown as HEIGHT.ID. The head is the last block. A justified block "
             "has votes of two thirds of the witnesses. Nodes never replace a final block.",
         .example = "jotchain chain"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { show_chain(common); });
}

}  // namespace programs
