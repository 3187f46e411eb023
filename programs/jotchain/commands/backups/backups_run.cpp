// SPDX-License-Identifier: Apache-2.0
#include <chrono>
#include <cstdint>
#include <string>

#include "backup/requested_run.hpp"
#include "backup/scheduled.hpp"
#include "cli/common_options.hpp"
#include "programs/jotchain/cli/exit_code.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

struct BackupsRunOptions {
    cli::CommonOptions common;
    bool if_due = false;
    std::int64_t timeout_seconds = backup::kPatienceDefault.count();
};

void run_backups(const BackupsRunOptions& options) {
    const bool if_due = options.if_due && !backup::take_requested_run(options.common.home);
    const auto result = backup::run_backup(options.common.home,
                                           {if_due, std::chrono::seconds{options.timeout_seconds}});
    if (!result) return;
    const auto& manifest = result->backup.manifest;
    const auto& damaged = result->backup.damaged_files;
    if (options.common.json)
        print_json(
            base::Json::object({{"bytes", manifest.total_bytes()},
                                {"damaged", base::Json::Array(damaged.begin(), damaged.end())},
                                {"expired", static_cast<std::int64_t>(result->expired)},
                                {"height", manifest.height.value}}));
    else
        print("Took a backup to " + result->location +
              ". Expired: " + std::to_string(result->expired) + '.');
    if (result->problem == api::BackupProblem::none) return;
    for (const auto& name : damaged) print_error("error: " + name + " is damaged or missing.");
    print_error("error: " + api::describe_backup_problem(result->problem));
    throw ExitCode{1};
}

}  // namespace

void add_backups_run(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "backups run",
         .summary = "Take a backup to the place, check it, and let old ones expire.",
         .details = "The node can run meanwhile. If the place is full, overdue backups expire "
                    "first. Nothing expires after damage, and the three newest good backups always "
                    "remain.",
         .example = "jotchain backups run"});
    auto& options = command.make_options<BackupsRunOptions>();
    command.add_flag("--if-due", options.if_due,
                     "do nothing within a day after a backup or an hour after a failure, or "
                     "without a place or a network");
    command.add_number("--timeout SECONDS", options.timeout_seconds, {1, 86'400},
                       "give up if the transfer makes no progress for this long");
    add_common_options(command, options.common);
    command.set_action([&options] { run_backups(options); });
}

}  // namespace programs
