// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/run_node.hpp"

#include <filesystem>
#include <limits>

#include "backup/backup_manifest.hpp"
#include "client/errors.hpp"
#include "launch/stopping.hpp"
#include "log/log_text.hpp"
#include "node/files/file_versions.hpp"
#include "os/random.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/background.hpp"

namespace programs {

using namespace client;

namespace {

/// Makes the error that ends a node the last event of its log.  The message can quote a peer, so it
/// is escaped like all other events.
[[noreturn]] void end_with_failure(const std::exception& error, logging::Logger::Style style) {
    logging::Logger{style}.write("failed", error.what(), base::Json::object(),
                                 logging::Level::error);
    if (!logging::is_stderr_in_log())
        print_error("error: " + logging::escape_for_log(logging::shorten_for_log(error.what())));
    throw ExitCode{3};
}

}  // namespace

void run_node(launch::NodeOptions options, const wire::Magnet* link) {
    const auto& common = options.common;
    check_node_options(options);
    options.node.home = common.home;
    if (common.json) options.node.log = logging::Logger::Style::json;
    if (options.node.log == logging::Logger::Style::text && !options.configuration.file.empty())
        print_error("Configuration file: " + options.configuration.file);
#ifndef __OPTIMIZE__
    if (options.node.log == logging::Logger::Style::text)
        print_error("This program is not optimised. For a real network, install the package that "
                    "scripts/package builds.");
#endif
    if (std::error_code ignored;
        std::filesystem::exists(common.home + '/' + backup::kManifestFile, ignored))
        throw UsageError{common.home + " is a backup, not a data directory. Make a data directory "
                                       "from it with `jotchain restore`."};
    node::refuse_newer_files(common.home);  // opening the keys can change their files
    auto keys = open_keys(options);
    options.passphrase.reset();
    const auto try_to_run = [&] {
        try {
            node::Node node{options.node, std::move(keys.signer), std::move(keys.previous_signer),
                            os::random_bytes};
            launch::run_until_signal(node, link);
        } catch (const node::WalletNeeded&) {
            return false;
        } catch (const std::exception& error) {
            end_with_failure(error, options.node.log);
        }
        return true;
    };
    // Only block 0 says that a network is closed.  A node keeps its terminal until it is ready.
    const auto run_here = [&] {
        if (try_to_run()) return;
        keys = open_keys(options);
        try_to_run();
    };
    if (!options.detach) return run_here();
    const auto log_file = common.home + "/node.log";
    options.node.log_file = log_file;
    run_in_background([&](std::function<void()> when_ready) {
        options.node.when_ready = std::move(when_ready);
        run_here();
    });
    if (!common.json)
        print("The node runs in the background and writes its log to " + log_file +
              ".\nStop it with: jotchain stop --home " + common.home);
}

}  // namespace programs
