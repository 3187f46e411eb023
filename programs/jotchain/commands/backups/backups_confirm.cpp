// SPDX-License-Identifier: Apache-2.0
#include <filesystem>
#include <string>

#include "backup/records.hpp"
#include "backup/restore.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "store/file_names.hpp"

namespace programs {

namespace {

struct BackupsConfirmOptions {
    cli::CommonOptions common;
    std::string folder;
};

void confirm_backups(const BackupsConfirmOptions& options) {
    const auto manifest = backup::read_manifest(options.folder);
    // A script can have moved the files away, and kept the manifest.
    if (std::filesystem::exists(options.folder + '/' +
                                (manifest.is_sealed() ? backup::kSealedFile : store::kGenesisFile)))
        backup::check_files(options.folder, manifest,
                            ", so this backup does not count. Make a new one.");
    if (!backup::confirm_copied_backup(options.common.home, manifest))
        print_error("warning: This data directory has no record of having made this backup. So it "
                    "does not count as the second copy of any private value. Make a new one.");
    if (options.common.json)
        return print_json(base::Json::object({{"created", manifest.created.seconds}}));
    print("The backup of " + base::readable_minute(manifest.created) + " now counts.");
}

}  // namespace

void add_backups_confirm(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "backups confirm",
                  .summary = "Tell the node that you have copied a backup to another machine.",
                  .details = "A directory of `jotchain backup` counts as a backup only after this "
                             "command, which checks its files.",
                  .example = "jotchain backups confirm /var/backups/monday"});
    auto& options = command.make_options<BackupsConfirmOptions>();
    command.add_text("directory", options.folder, "directory that `jotchain backup` has written")
        .required();
    add_common_options(command, options.common);
    command.set_action([&options] { confirm_backups(options); });
}

}  // namespace programs
