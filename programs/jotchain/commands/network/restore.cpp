// SPDX-License-Identifier: Apache-2.0
#include <unistd.h>

#include <cstdio>

#include "backup/restore.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/config_location.hpp"
#include "store/file_names.hpp"

namespace programs {

using namespace client;

namespace {

struct RestoreOptions {
    CommonOptions common;
    std::string folder;
    bool is_old_node_gone = false;
};

void ask_whether_old_node_is_gone() {
    const std::string danger =
        "The backup has a wallet, and two nodes must never use the same one. If it is the only "
        "witness, they would make two different chains final.";
    if (isatty(STDIN_FILENO) == 0)
        throw UsageError{danger + " Make sure that the old node is stopped and cannot start again. "
                                  "Then pass --old-node-is-gone."};
    print_error(danger);
    std::fputs("Is the old node stopped, and can it never start again? (yes/no) ", stderr);
    if (read_answer() != "yes")
        throw RefusedError{"Nothing was restored. Stop the old node permanently, and answer yes."};
}

void restore_backup(const RestoreOptions& options) {
    const auto& home = options.common.home;
    const auto manifest = backup::read_manifest(options.folder);
    backup::require_empty_home(home);
    const bool has_wallet = manifest.contains("wallet.jwe");
    if (has_wallet && !options.is_old_node_gone) ask_whether_old_node_is_gone();
    backup::restore_files(options.folder, manifest, home, has_wallet);
    if (options.common.json)
        return print_json(base::Json::object({{"all_blocks", manifest.has_all_blocks},
                                              {"created", manifest.created.seconds},
                                              {"height", manifest.height.value}}));
    print("Restored the backup to " + home +
          (manifest.height.value > 0 ? ", up to block " + std::to_string(manifest.height.value)
                                     : "") +
          ". All checksums are correct.");
    if (manifest.contains(backup::kMachineConfigCopy))
        print("The old machine had a configuration file. Read it, and install it with: install -D "
              "-m 644 " +
              home + '/' + backup::kMachineConfigCopy + ' ' + store::kServiceConfigFile);
    if (!manifest.contains(store::kGenesisFile))
        return print("The backup has no network. Join one with `jotchain join`.");
    print("Start the node as usual, while the other nodes are reachable. It rebuilds its state, "
          "and gets the " +
          std::string{manifest.has_all_blocks ? "newer" : "older and the newer"} +
          " blocks from them.");
    if (has_wallet)
        print("It mines and votes only after that. A witness waits for the nodes of all members, "
              "and `jotchain status` names those that are missing. If no other node runs with a "
              "wallet, start "
              "it once with --only-member.");
}

}  // namespace

void add_restore(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "restore",
         .summary = "Make a data directory from a backup.",
         .details =
             "The data directory must be new or empty. The command checks all checksums. "
             "If the backup has a wallet, it asks whether the old node is gone. At its "
             "first start, the node gets the blocks and votes of all peers that it can "
             "reach. It then votes only above the last vote of its wallet that it has found.",
         .example = "jotchain restore /mnt/backups/monday"});
    auto& options = command.make_options<RestoreOptions>();
    command.add_text("directory", options.folder, "directory that `jotchain backup` has written")
        .required();
    command.add_flag("--old-node-is-gone", options.is_old_node_gone,
                     "do not ask: the node of the backup is stopped and can never start again");
    add_common_options(command, options.common);
    command.set_action([&options] { restore_backup(options); });
}

}  // namespace programs
