// SPDX-License-Identifier: Apache-2.0
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "api/status/backup_status.hpp"
#include "backup/encryption/sealed_folder.hpp"
#include "backup/restore.hpp"
#include "backup/sheet_restore.hpp"
#include "base/time_text.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "mail/subscriptions.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"
#include "service_accounts/store.hpp"
#include "store/config_location.hpp"
#include "wallet/file.hpp"
#include "webhooks/webhook_files.hpp"

namespace programs {

using namespace client;

namespace {

struct RestoreOptions {
    cli::CommonOptions common;
    std::string folder;
    bool is_old_node_gone = false;
    std::string code_file;
    std::string passphrase_file;
    backup::RestorePoint point;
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

void check_restore_options(const RestoreOptions& options, bool needs_code) {
    namespace fs = std::filesystem;
    const auto& file = options.passphrase_file;
    if (!file.empty() && !needs_code && options.code_file.empty())
        throw UsageError{"--save-passphrase needs the recovery code. Pass --code-file."};
    if (!file.empty() && (fs::exists(fs::symlink_status(file)) ||
                          !fs::is_directory(fs::absolute(file).parent_path())))
        throw UsageError{"--save-passphrase needs a new file in an existing directory."};
    auto pattern = options.point.day;
    std::ranges::replace_if(pattern, [](char one) { return one >= '0' && one <= '9'; }, '0');
    if (!pattern.empty() && (pattern != "0000-00-00" || !backup::names_repository(options.folder)))
        throw UsageError{"--day needs a place, and a date such as 2031-05-04."};
    if (options.point.line && !backup::names_repository(options.folder))
        throw UsageError{
            "--line needs a destination, because a file or a directory has only one backup."};
}

void hand_over_passphrase(const RestoreOptions& options, const Passphrase& passphrase) {
    if (options.passphrase_file.empty())
        return print_error("If the passphrase is lost, `jotchain wallet recover` sets a new one.");
    wallet::write_new_file(options.passphrase_file, passphrase->bytes);
    print_error("Wrote the passphrase to " + options.passphrase_file +
                ". Start the node with --passphrase-file.");
}

backup::BackupManifest restore_folder(const RestoreOptions& options) {
    const auto& folder = options.folder;
    const auto& home = options.common.home;
    auto manifest = backup::read_manifest(folder);
    backup::require_empty_home(home);
    const bool has_wallet = manifest.contains("wallet.jwe");
    if (has_wallet && !options.is_old_node_gone) ask_whether_old_node_is_gone();
    const auto recovered =
        options.code_file.empty()
            ? nullptr
            : backup::recover_passphrase(folder,
                                         jose::Secret{read_recovery_code(options.code_file)}.bytes);
    if (manifest.is_sealed())
        manifest = backup::restore_sealed_folder(
            folder, manifest, home, recovered ? recovered : given_passphrase(options.common));
    else
        backup::restore_files(folder, manifest, home, has_wallet);
    if (recovered) hand_over_passphrase(options, recovered);
    return manifest;
}

backup::BackupManifest restore_with_sheet(const RestoreOptions& options) {
    backup::require_empty_home(options.common.home);
    if (!options.is_old_node_gone) ask_whether_old_node_is_gone();
    const jose::Secret code{read_recovery_code(options.code_file)};
    const auto restored =
        backup::restore_with_code(options.folder, options.common.home, code.bytes, options.point);
    print_error("The backup is from " + base::readable_minute(restored.manifest.created) + '.');
    if (!restored.warning.empty()) print_error("warning: " + restored.warning);
    if (restored.was_damaged)
        print_error("warning: It lacks files that were damaged on the node. If no other node has "
                    "them, restore an earlier backup with --day.");
    backup::update_folder_key(options.common.home, restored.passphrase);
    if (restored.passphrase)
        hand_over_passphrase(options, restored.passphrase);
    else
        print_error("warning: It is older than this sheet. Its wallet needs the passphrase of that "
                    "time, or `jotchain wallet recover` with the sheet of that time.");
    if (!restored.place.location.empty())
        print_error(api::describe_backup_problem(api::BackupProblem::not_sending));
    return restored.manifest;
}

void restore_backup(const RestoreOptions& options) {
    const auto& home = options.common.home;
    const bool needs_code = backup::needs_recovery_code(options.folder);
    check_restore_options(options, needs_code);
    const auto manifest = needs_code ? restore_with_sheet(options) : restore_folder(options);
    const bool has_wallet = manifest.contains("wallet.jwe");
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
    if (manifest.contains(service_accounts::kAccountsFile))
        print("API keys work again after a manager has confirmed them. When the node runs, see "
              "`jotchain service-account list`.");
    if (manifest.contains("acceptances.json"))
        print("Any published views and forms are off until a manager switches them on. The inbox "
              "is that of the backup: later entries are lost, and those that were rejected since "
              "are back. Reading rights are accepted as in the backup; check them with `jotchain "
              "rights show`.");
    if (!webhooks::WebhookFiles{home}.names().empty())
        print("The webhooks are paused. When the node runs, check `jotchain webhook list`, and run "
              "`jotchain webhook confirm NAME` for each one that should send again.");
    if (manifest.contains(mail::kSubscribersFile))
        print("The daily mail is paused. When the node runs, `jotchain mail confirm` resumes it.");
    if (!manifest.has_network())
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
             "The data directory must be new or empty. For a place or a file, the command asks for "
             "the code of the recovery sheet. For a directory, it asks for that code or for the "
             "passphrase. It checks all checksums. "
             "If the backup has a wallet, it asks whether the old node is gone. At its "
             "first start, the node gets the blocks and votes of all peers that it can "
             "reach. It then votes only above the last vote of its wallet that it has found.",
         .example = "jotchain restore /mnt/backups/monday"});
    auto& options = command.make_options<RestoreOptions>();
    command
        .add_text(
            "backup", options.folder,
            "place of `jotchain backups`, file from the page, or directory of `jotchain backup`")
        .required();
    add_code_option(command, options.code_file);
    command.add_text("--save-passphrase FILE", options.passphrase_file,
                     "write the passphrase of the wallet, which the code yields, to this new file");
    command.add_text(
        "--day DATE", options.point.day,
        "take the last backup of a place up to the end of this day in UTC (default: the newest)");
    command.add_number("--line NUMBER", options.point.line, {1, 1'000},
                       "if copies of the node have sent to the place, take this one from the list "
                       "that the command shows");
    command.add_flag("--old-node-is-gone", options.is_old_node_gone,
                     "do not ask: the node of the backup is stopped and can never start again");
    add_common_options(command, options.common, {.passphrase = true});
    command.set_action([&options] { restore_backup(options); });
}

}  // namespace programs
