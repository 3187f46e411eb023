// SPDX-License-Identifier: Apache-2.0
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <iostream>

#include "base/blocks_file.hpp"
#include "node/genesis_file.hpp"
#include "node/private_file.hpp"
#include "node/restore_mark.hpp"
#include "programs/jotchain/common_options.hpp"
#include "programs/jotchain/config_file.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/key_files.hpp"
#include "programs/jotchain/output_folder.hpp"
#include "store/system_disk.hpp"

namespace programs {

namespace fs = std::filesystem;

namespace {

/// The files wait in this folder of the data directory until all of them are checked.
constexpr const char* kRestoreFolder = "restore.new";

struct RestoreOptions {
    CommonOptions common;
    std::string folder;
    bool is_old_node_gone = false;
};

void require_empty_home(const std::string& home) {
    require_empty_folder(home, {"lock", "format_version", kRestoreFolder},
                         "A restore never overwrites files. Move the directory away, or choose "
                         "another one with --home.");
}

void ask_whether_old_node_is_gone() {
    const std::string danger =
        "The backup has a wallet, and two nodes must never use the same one. If it is the only "
        "witness, they would make two different chains final.";
    if (isatty(STDIN_FILENO) == 0)
        throw UsageError{danger + " Make sure that the old node is stopped and cannot start again. "
                                  "Then pass --old-node-is-gone."};
    print_error(danger);
    std::fputs("Is the old node stopped, and can it never start again? (yes/no) ", stderr);
    std::string answer;
    std::getline(std::cin, answer);
    if (answer != "yes")
        throw RefusedError{"Nothing was restored. Stop the old node permanently, and answer yes."};
}

/// Copies a file of the backup.  It checks the copy, because the original can change meanwhile.
void restore_file(const std::string& folder, const BackupFile& listed, OutputFolder& output) {
    const auto path = fs::path{folder} / listed.name;
    const auto refuse = [&](const char* problem) {
        return RefusedError{path.string() + problem +
                            ". Nothing was restored. Use another backup."};
    };
    const auto status = fs::symlink_status(path);
    if (!fs::exists(status)) throw refuse(" is missing");
    // A link could make root copy a secret file, and a pipe would never end.
    if (!fs::is_regular_file(status) ||
        (listed.name.contains('/') && fs::is_symlink(path.parent_path())))
        throw refuse(" is not a regular file");
    const wallet::File file{path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK};
    const auto copy = output.copy(listed.name, file, listed.bytes + 1);
    if (copy.bytes != listed.bytes || copy.sha256 != listed.sha256)
        throw refuse(" does not match its checksum");
}

/// Lets a service use the files that root has restored into its directory.
void give_files_to_owner(const std::string& home) {
    struct stat owner {};
    if (geteuid() != 0) return;
    if (stat(home.c_str(), &owner) != 0) store::throw_errno(home);
    for (const auto& entry : fs::recursive_directory_iterator{home})
        if (lchown(entry.path().c_str(), owner.st_uid, owner.st_gid) != 0)
            store::throw_errno(entry.path());
}

/// A node cannot start without the genesis file or the segments, so these two come last.
void move_restored_files(const std::string& home) {
    store::SystemDisk disk{home};
    const auto move = [&](const std::string& name) {
        if (const auto from = disk::join(kRestoreFolder, name); disk.exists(from))
            disk.rename(from, name);
        disk.sync_folder("");
    };
    for (const auto& name : disk.list(kRestoreFolder))
        if (name != "segments" && name != node::kGenesisFile) move(name);
    move("segments");
    move(node::kGenesisFile);
    disk.remove(kRestoreFolder);
}

void restore_files(const RestoreOptions& options, const BackupManifest& manifest,
                   bool has_node_wallet) {
    const auto& home = options.common.home;
    const store::DataDir dir{home};
    require_empty_home(home);  // again, now that no node can start
    fs::remove_all(fs::path{home} / kRestoreFolder);
    if (const auto free = fs::space(home).available;
        free < static_cast<std::uintmax_t>(manifest.total_bytes()))
        throw RefusedError{"The backup has " + std::to_string(manifest.total_bytes() >> 20) +
                           " MiB, but " + home + " has only " + std::to_string(free >> 20) +
                           " MiB of free space."};
    OutputFolder output{fs::path{home} / kRestoreFolder};
    for (const auto& file : manifest.files) restore_file(options.folder, file, output);
    // The height 0 makes the first start look for a gap, and wait for the blocks in it.
    if (!manifest.has_all_blocks && !manifest.contains("missing_blocks"))
        output.write("missing_blocks", [](const wallet::File& file) {
            wallet::write_all(file, "0 segments/" + base::segment_name(0) + '\n');
        });
    output.sync();
    if (has_node_wallet) node::write_restore_mark(dir, {});
    if (manifest.contains(kDataKeysFile)) dir.write_file(node::kBackedUpFile, "", 0600);
    output.keep();
    move_restored_files(home);
    give_files_to_owner(home);
}

void restore_backup(const RestoreOptions& options) {
    const auto& home = options.common.home;
    const auto manifest = read_manifest(options.folder);
    require_empty_home(home);
    const bool has_wallet = manifest.contains("wallet.jwe");
    if (has_wallet && !options.is_old_node_gone) ask_whether_old_node_is_gone();
    restore_files(options, manifest, has_wallet);
    if (options.common.json)
        return print_json(base::Json::object({{"all_blocks", manifest.has_all_blocks},
                                              {"created", manifest.created.seconds},
                                              {"height", manifest.height.value}}));
    print("Restored the backup to " + home +
          (manifest.height.value > 0 ? ", up to block " + std::to_string(manifest.height.value)
                                     : "") +
          ". All checksums are correct.");
    if (manifest.contains(kMachineConfigCopy))
        print("The old machine had a configuration file. Read it, and install it with: install -D "
              "-m 644 " +
              home + '/' + kMachineConfigCopy + ' ' + kServiceConfigFile);
    if (!manifest.contains(node::kGenesisFile))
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

void add_restore(CommandLine& line) {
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
