// SPDX-License-Identifier: Apache-2.0
#include "launch/resumption.hpp"

#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <thread>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/sign_in.hpp"
#include "node/files/clock_jump_file.hpp"
#include "node/files/second_copy_file.hpp"
#include "store/api_key.hpp"
#include "store/data_dir.hpp"
#include "store/data_format.hpp"

namespace launch {

using namespace client;

namespace {

/// Returns a member of the status.  Ignores $JOTCHAIN_NODE, because the command changes the data
/// directory.
std::optional<base::Json> ask_home_status(const std::string& home, const char* name) {
    std::string url;
    std::ifstream{home + "/api.url"} >> url;
    // A closed network shows its status only with a credential.
    const Node running{url};
    const auto key = store::find_api_key(home, url);
    const auto status =
        key ? Credential{running, *key}.get("/v1/status") : running.get("/v1/status");
    const auto* member = status.find(name);
    return member == nullptr ? std::nullopt : std::optional{*member};
}

/// Repeats `step` until the status no longer has this member.
/// A running node looks for its files once per second.
void wait_until_resumed(const std::string& home, const char* member,
                        const std::function<void()>& step) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes{1};
    while (ask_home_status(home, member)) {
        step();
        if (std::chrono::steady_clock::now() > deadline)
            throw RefusedError{"The node has not resumed yet. See `jotchain status`."};
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    }
}

}  // namespace

Resumption resume_node(const std::string& home, bool force) {
    if (!std::filesystem::is_directory(home))
        throw UsageError{home + " is not a data directory. Choose another one with --home."};
    store::check_data_format(home);
    const node::SecondCopyFile file{home};
    const bool is_running = store::find_lock_owner(home).has_value();
    if (!file.exists()) {
        if (const auto jump = is_running ? ask_home_status(home, "clock_jump") : std::nullopt) {
            wait_until_resumed(home, "clock_jump",
                               [&] { std::filesystem::remove(home + '/' + node::kClockJumpFile); });
            return {base::Time{number_of(*jump, "clock")}, true};
        }
        throw UsageError{
            "The node in " + home + " has not met another node with its wallet, " +
            (is_running ? "and its clock has not jumped, so there is nothing to resume. "
                          "If it does not mine or vote, see `jotchain status`."
                        : "so there is nothing to resume. To confirm its clock, start it first.")};
    }
    if (is_running && !force)
        if (const auto copy = ask_home_status(home, "second_copy");
            copy && flag_of(*copy, "connected"))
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
    return {std::nullopt, is_running};
}

}  // namespace launch
