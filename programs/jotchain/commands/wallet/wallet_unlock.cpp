// SPDX-License-Identifier: Apache-2.0
#include <fcntl.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include <charconv>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "os/file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/background.hpp"
#include "programs/jotchain/commands/wallet/unlocked_output.hpp"
#include "wallet/agent/agent.hpp"
#include "wallet/key_file.hpp"
#include "wallet/passphrase.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletUnlockOptions {
    cli::CommonOptions common;
    std::string duration = "15m";
};

std::chrono::seconds parse_unlock_time(const std::string& text) {
    const char* const end = text.data() + text.size();
    int count = 0;
    const std::string_view unit{std::from_chars(text.data(), end, count).ptr, end};
    const std::chrono::seconds one{unit == "s" ? 1 : unit == "m" ? 60 : unit == "h" ? 3'600 : 0};
    const auto time = one * count;
    if (time < std::chrono::seconds{1} || time > std::chrono::hours{24})
        throw UsageError{"--for: " + text +
                         " is not a time from 1s to 24h. Write it like 90s, 15m or 8h."};
    return time;
}

/// Only descriptors without FD_CLOEXEC can have come from the shell.
std::vector<int> list_inherited_descriptors() {
    std::vector<int> inherited;
    for (const auto& entry : std::filesystem::directory_iterator{"/proc/self/fd"})
        if (const int number = std::stoi(entry.path().filename()); ::fcntl(number, F_GETFD) == 0)
            inherited.push_back(number);
    return inherited;
}

/// Otherwise, a script would wait for the end of the output, or keep its lock file, until the agent
/// ends.
void release_descriptors(const std::vector<int>& descriptors) {
    const os::File null{"/dev/null", O_RDWR};
    for (const int number : descriptors)
        if (::dup2(null.descriptor(), number) < 0) os::throw_errno("/dev/null");
}

/// Returns a descriptor that becomes readable when the process is told to end.
os::File catch_stop_signals() {
    sigset_t signals;
    ::sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) ::sigaddset(&signals, number);
    ::sigprocmask(SIG_BLOCK, &signals, nullptr);
    return os::File{::signalfd(-1, &signals, SFD_CLOEXEC)};
}

/// The background process opens the wallet itself, because the session with an HSM does not survive
/// a fork.  It keeps its working directory, because the path of a PIN file can be relative.
void run_agent(const cli::CommonOptions& common, const std::string& path, std::chrono::seconds time,
               const std::function<void()>& when_ready) {
    const auto inherited = list_inherited_descriptors();
    // It is read first, so that the agent also notices a replacement during the prompt.
    const auto text = wallet::read_key_file(path);
    auto signer = unlock_key(common, path).signer;
    wallet::wipe_passphrase_variable();
    const auto stop = catch_stop_signals();
    wallet::Agent agent{path, text, std::move(signer), time};
    release_descriptors(inherited);
    when_ready();
    agent.run(stop.descriptor());
}

void unlock_wallet(const WalletUnlockOptions& options) {
    const auto& common = options.common;
    const auto time = parse_unlock_time(options.duration);
    const auto path = find_wallet_file(common);
    run_in_background([&](const std::function<void()>& when_ready) {
        run_agent(common, path, time, when_ready);
    });
    const auto unlocked = wallet::find_unlocked_wallet(path);
    if (!unlocked)
        throw RefusedError{path + " is locked again: it has changed, or its time is over."};
    if (common.json) return print_json(describe_unlocked(*unlocked));
    print(describe_unlocked_time(*unlocked) + " `jotchain wallet lock` ends this earlier.");
}

}  // namespace

void add_wallet_unlock(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet unlock",
         .summary = "Let your commands sign without the passphrase for a while.",
         .details = "A background process keeps the key in its memory, and signs for every program "
                    "of your account. Exporting or replacing the key, changing the passphrase, "
                    "creating a network and starting a node still ask. Run the command again to "
                    "set a new time.",
         .example = "jotchain wallet unlock --for 1h"});
    auto& options = command.make_options<WalletUnlockOptions>();
    command.add_text("--for DURATION", options.duration,
                     "time until the wallet locks itself, such as 90s, 15m or 8h; at most 24h");
    add_common_options(command, options.common, {.wallet = true});
    command.set_action([&options] { unlock_wallet(options); });
}

}  // namespace programs
