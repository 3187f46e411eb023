// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/background.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <string>
#include <thread>

#include "api/status/advice.hpp"
#include "client/client.hpp"
#include "client/node.hpp"
#include "client/user_files.hpp"
#include "os/file.hpp"
#include "os/process.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using namespace std::chrono_literals;
using std::chrono::steady_clock;

namespace {

constexpr int kMachineFailed = 3;  // exit code

/// Separates the background process from the terminal, and tells the parent process through `pipe`
/// that it is ready.
void leave_terminal(os::File& pipe) {
    ::prctl(PR_SET_PDEATHSIG, 0);
    ::setsid();
    if (::dup2(os::File{"/dev/null", O_RDONLY}.descriptor(), STDIN_FILENO) < 0)
        os::throw_errno("/dev/null");
    os::write_all(pipe, "1", "cannot write to a pipe");
    pipe.close();
}

}  // namespace

void run_in_background(const std::function<void(std::function<void()> when_ready)>& work) {
    auto child = os::fork_with_pipe(true);
    if (child.pid == 0) {
        work([&child] { leave_terminal(child.pipe); });
        throw ExitCode{0};
    }
    // Control-C reaches both processes.  This one waits until the other has stopped.
    std::signal(SIGINT, SIG_IGN);
    std::string received;
    const bool ready = os::read_some(child.pipe, 1, received);
    std::signal(SIGINT, SIG_DFL);
    if (ready) return;
    const int status = os::wait_for_child(child.pid).value_or(0);
    throw ExitCode{WIFEXITED(status) ? WEXITSTATUS(status) : kMachineFailed};
}

void wait_for_sync(const cli::CommonOptions& common) {
    constexpr auto kTimeout = 15s;  // without a new block
    const auto& node = common.node();
    std::int64_t height = -1;
    auto changed = steady_clock::now();
    auto printed = changed;
    for (;; std::this_thread::sleep_for(100ms)) {
        const auto status = node.get("/v1/status");
        const auto best = number_of(status, "best_peer_height");
        const bool fetching = flag_of(status, "fetching");
        if (number_of(status, "ready_peers") > 0 && !fetching &&
            number_of(status, "height") >= best)
            return;
        if (const auto* storage = status.find("storage");
            storage && flag_of(*storage, "low_disk")) {
            if (!common.json)
                print("The node is not accepting blocks, because its disk is nearly full. Free "
                      "some space, or restart it with a lower --disk-reserve. See `jotchain "
                      "status`.");
            return;
        }
        const auto now = steady_clock::now();
        const auto previous = std::exchange(height, number_of(status, "height"));
        if (height != previous) changed = now;
        if (now - changed > kTimeout) {
            if (!common.json)
                print("The node does not have all blocks yet, and makes no progress. "
                      "See `jotchain status`.");
            return;
        }
        if (common.json || now - printed < 2s) continue;
        printed = now;
        print("The node has " + std::to_string(height) + " of " + std::to_string(best) +
              " blocks. Press Control-C to stop waiting; the node continues.");
    }
}

void warn_of_missing_role(const cli::CommonOptions& common) try {
    const Node node{read_first_line(common.home + "/api.url"), common};  // not $JOTCHAIN_NODE
    if (common.json || !node.find_api_key()) return;
    for (const auto& text : texts_of(node.get("/v1/status"), "advice"))
        if (api::is_role_advice(text)) print_error("warning: " + text);
} catch (const std::runtime_error&) {
    return;  // the node has started, and its log gets the same warning
}

}  // namespace programs
