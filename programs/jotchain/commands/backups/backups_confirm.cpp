// SPDX-License-Identifier: Apache-2.0
#include <string>

#include "backup/records.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

struct BackupsConfirmOptions {
    cli::CommonOptions common;
    std::string folder;
};

void confirm_backups(const BackupsConfirmOptions& options) {
    const auto manifest = backup::read_manifest(options.folder);
    backup::confirm_copied_backup(options.common.home, manifest);
    if (options.common.json)
        return print_json(base::Json::object({{"created", manifest.created.seconds}}));
    print("The backup of " + base::readable_minute(manifest.created) + " now counts.");
}

}  // namespace

void add_backups_confirm(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "backups confirm",
         .summary = "Tell the node that you have copied a backup to another machine.",
         .details = "A directory of `jotchain backup` counts as a backup only after this command.",
         .example = "jotchain backups confirm /var/backups/monday"});
    auto& options = command.make_options<BackupsConfirmOptions>();
    command.add_text("directory", options.folder, "directory that `jotchain backup` has written")
        .required();
    add_common_options(command, options.common);
    command.set_action([&options] { confirm_backups(options); });
}

}  // namespace programs
