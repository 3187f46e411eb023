// SPDX-License-Identifier: Apache-2.0
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "launch/resumption.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct ResumeOptions {
    bool force = false;
    cli::CommonOptions common;
};

void resume(const ResumeOptions& options) {
    const auto& home = options.common.home;
    const auto [clock, is_running] = launch::resume_node(home, options.force);
    if (options.common.json) return;
    if (clock)
        return print("The node in " + home + " accepts that the time is " + base::utc_text(*clock) +
                     ", and may mine and vote again.");
    print("The node in " + home + " may mine and vote again" +
          (is_running ? "." : " after its next start.") + " Do not start the other copy again.");
}

}  // namespace

void add_resume(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "resume",
         .summary = "Let a node mine and vote again after it has detected another node with the "
                    "same wallet, or a jump of its clock.",
         .details = "Two nodes with the same wallet could vote for different chains, which costs "
                    "the witness its role. So both stop mining and voting when they meet. Stop "
                    "one of them permanently, and run this command for the other. A node also "
                    "stops when its clock jumps ahead, or when it starts more than a week after "
                    "its last block and reaches no member. Check the clock first, because a block "
                    "from the future stops the network until its time.",
         .example = "jotchain resume"});
    auto& options = command.make_options<ResumeOptions>();
    command.add_flag("--force", options.force,
                     "resume even though the other node is still connected; this node stops again "
                     "at their next connection");
    add_common_options(command, options.common);
    command.set_action([&options] { resume(options); });
}

}  // namespace programs
