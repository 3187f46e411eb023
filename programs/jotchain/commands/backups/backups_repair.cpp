// SPDX-License-Identifier: Apache-2.0
#include <string>
#include <utility>

#include "backup/scheduled.hpp"
#include "base/time_text.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

void repair_stored_backups(const cli::CommonOptions& common) {
    using base::Json;
    const auto [was_damaged, removed] = backup::repair_backups(common.home);
    Json::Array items;
    for (const auto& one : removed) {
        items.push_back(Json::object({{"created", one.time.seconds}, {"snapshot", one.id}}));
        if (!common.json)
            print("Removed the backup of " + base::readable_minute(one.time) +
                  ", which could not be restored.");
    }
    if (common.json)
        print_json(Json::object({{"removed", std::move(items)}, {"repaired", was_damaged}}));
    else
        print(was_damaged ? "The backups are repaired. Check the disk that holds them."
                          : "The backups have no damage.");
    const auto run = backup::run_backup(common.home, {.only_if_due = !was_damaged});
    if (!run) return;
    if (!common.json) print("Took a backup to " + run->location + '.');
    if (run->problem != api::BackupProblem::none)
        throw client::RefusedError{api::describe_backup_problem(run->problem)};
}

}  // namespace

void add_backups_repair(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "backups repair",
         .summary = "Check all data at the place, and repair damage.",
         .details = "After damage, the command sends again what the node still has. It removes the "
                    "increments and the backups that still cannot be restored, and takes a new "
                    "backup. It reads each backup, which can take hours.",
         .example = "jotchain backups repair"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common);
    command.set_action([&common] { repair_stored_backups(common); });
}

}  // namespace programs
