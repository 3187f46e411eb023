// SPDX-License-Identifier: Apache-2.0
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <optional>
#include <string>
#include <thread>

#include "base/time_text.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "node/files/clock_jump_file.hpp"
#include "node/files/second_copy_file.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"

namespace programs {

using namespace client;

namespace {

struct ResumeOptions {
    bool force = false;
    CommonOptions common;
};

/// Returns a member of the status.  Ignores $JOTCHAIN_NODE, because the command changes the data
/// directory.
std::optional<base::Json> ask_status(const std::string& home, const char* name) {
    std::string url;
    std::ifstream{home + "/api.url"} >> url;
    const auto status = get(url, "/v1/status");
    const auto* member = status.find(name);
    return member == nullptr ? std::nullopt : std::optional{*member};
}

/// Repeats `step` until the status no longer has this member.
/// A running node looks for its files once per second.
void wait_until_resumed(const std::string& home, const char* member,
                        const std::function<void()>& step) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes{1};
    while (ask_status(home, member)) {
        step();
        if (std::chrono::steady_clock::now() > deadline)
            throw RefusedError{"The node has not resumed yet. See `jotchain status`."};
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    }
}

void confirm_clock(const CommonOptions& common, const base::Json& jump) {
    wait_until_resumed(common.home, "clock_jump",
                       [&] { std::filesystem::remove(common.home + '/' + node::kClockJumpFile); });
    if (!common.json)
        print("The node in " + common.home + " accepts that the time is " +
              base::utc_text({number_of(jump, "clock")}) + ", and may mine and vote again.");
}

void resume_node(const ResumeOptions& options) {
    const auto& home = options.common.home;
    if (!std::filesystem::is_directory(home))
        throw UsageError{home + " is not a data directory. Choose another one with --home."};
    store::check_data_format(home);
    const node::SecondCopyFile file{home};
    const bool is_running = store::find_lock_owner(home).has_value();
    if (!file.exists()) {
        if (const auto jump = is_running ? ask_status(home, "clock_jump") : std::nullopt)
            return confirm_clock(options.common, *jump);
        throw UsageError{
            "The node in " + home + " has not met another node with its wallet, " +
            (is_running ? "and its clock has not jumped, so there is nothing to resume. "
                          "If it does not mine or vote, see `jotchain status`."
                        : "so there is nothing to resume. To confirm its clock, start it first.")};
    }
    if (is_running && !options.force)
        if (const auto copy = ask_status(home, "second_copy"); copy && flag_of(*copy, "connected"))
            throw RefusedError{"Another node with the same wallet is still connected. Stop it "
                               "first. If you cannot, and nobody will resume it, pass --force."};
    file.remove();
    if (is_running)
        wait_until_resumed(home, "second_copy", [&file] {
            if (file.exists())
                throw RefusedError{
                    "The other node has connected again, so this node still does not "
                    "mine or vote. Stop the other node first."};
        });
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
    command.set_action([&options] { resume_node(options); });
}

}  // namespace programs
