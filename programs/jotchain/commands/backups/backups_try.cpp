// SPDX-License-Identifier: Apache-2.0
#include <string>

#include "backup/scheduled.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

void try_newest_backup(const cli::CommonOptions& common) {
    const auto manifest = backup::try_restore(common.home);
    if (common.json)
        return print_json(base::Json::object({{"all_blocks", manifest.has_all_blocks},
                                              {"created", manifest.created.seconds},
                                              {"height", manifest.height.value}}));
    print("A restore works. It yields the node as of " + base::readable_minute(manifest.created) +
          ", up to block " + std::to_string(manifest.height.value) + '.');
    if (!manifest.has_all_blocks)
        print("It does not have all older blocks. A restored node needs a peer that has them.");
}

}  // namespace

void add_backups_try(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "backups try",
         .summary = "Try a whole restore from the place, and delete the result.",
         .details = "The command needs room for one backup in /tmp, or in the directory that "
                    "TMPDIR names. It starts no node, changes no backup, and needs no recovery "
                    "sheet. If it finds damage, the status reports that until it is repaired.",
         .example = "jotchain backups try"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common);
    command.set_action([&common] { try_newest_backup(common); });
}

}  // namespace programs
