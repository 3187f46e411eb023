// SPDX-License-Identifier: Apache-2.0
#include <chrono>
#include <fstream>
#include <optional>
#include <string>
#include <thread>

#include "node/second_copy_file.hpp"
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"

namespace programs {

namespace {

struct ResumeOptions {
    bool force = false;
    CommonOptions common;
};

/// Returns the member `second_copy` of the status.  Ignores $JOTCHAIN_NODE, because the command
/// changes the data directory.
std::optional<base::Json> ask_for_second_copy(const std::string& home) {
    std::string url;
    std::ifstream{home + "/api.url"} >> url;
    const auto status = get(url, "/v1/status");
    const auto* copy = status.find("second_copy");
    return copy == nullptr ? std::nullopt : std::optional{*copy};
}

/// A running node looks for the file once per second.
void wait_until_resumed(const std::string& home) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes{1};
    while (ask_for_second_copy(home)) {
        if (node::SecondCopyFile{home}.exists())
            throw RefusedError{"The other node has connected again, so this node still does not "
                               "mine or vote. Stop the other node first."};
        if (std::chrono::steady_clock::now() > deadline)
            throw RefusedError{"The node has not resumed yet. See `jotchain status`."};
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    }
}

void resume_node(const ResumeOptions& options) {
    const auto& home = options.common.home;
    store::check_data_format(home);
    const node::SecondCopyFile file{home};
    if (!file.exists())
        throw UsageError{"The node in " + home +
                         " has not met another node with its wallet, so "
                         "there is nothing to resume. If it does not mine or vote, see `jotchain "
                         "status`."};
    const bool is_running = store::find_lock_owner(home).has_value();
    if (is_running && !options.force)
        if (const auto copy = ask_for_second_copy(home); copy && flag_of(*copy, "connected"))
            throw RefusedError{"Another node with the same wallet is still connected. Stop it "
                               "first. If you cannot, and nobody will resume it, pass --force."};
    file.remove();
    if (is_running) wait_until_resumed(home);
    if (!options.common.json)
        print("The node in " + home + " may mine and vote again" +
              (is_running ? "." : " after its next start.") +
              " Do not start the other copy again.");
}

}  // namespace

void add_resume(CommandLine& line) {
    auto& command = line.add(
        {.name = "resume",
         .summary = "Let a node mine and vote again after it has detected another node with the "
                    "same wallet.",
         .details = "Two nodes with the same wallet could vote for different chains, which costs "
                    "the witness its role. So both stop mining and voting when they meet. Stop "
                    "one of them permanently, and run this command for the other.",
         .example = "jotchain resume"});
    auto& options = command.make_options<ResumeOptions>();
    command.add_flag("--force", options.force,
                     "resume even though the other node is still connected; this node stops again "
                     "at their next connection");
    add_common_options(command, options.common);
    command.set_action([&options] { resume_node(options); });
}

}  // namespace programs
