// SPDX-License-Identifier: Apache-2.0
#include "api/status/backup_status.hpp"

#include <algorithm>
#include <array>

#include "api/status/node_info.hpp"

namespace api {

namespace {

constexpr std::int64_t kFirstBackupSeconds = 2 * 3'600;  // an hour of setup, and the first run
constexpr std::int64_t kDailyBackupSecondsMax = 2 * 86'400;
constexpr std::int64_t kManualBackupSecondsMax = 7 * 86'400;

struct BackupProblemRow {
    BackupProblem problem;
    std::string_view name;
    std::string_view text;
};

constexpr std::array kBackupProblems{
    BackupProblemRow{BackupProblem::none, "", ""},
    BackupProblemRow{BackupProblem::missing, "missing",
                     "No backup has left this machine yet. Choose a place with `jotchain backups "
                     "set PLACE` and run `jotchain backups run`, or download one from the page."},
    BackupProblemRow{BackupProblem::old, "old",
                     "The last backup that has left this machine is old. Run `jotchain backups "
                     "run` and check jotchain-backup.timer, or download one from the page. If you "
                     "copy backups yourself, run `jotchain backups confirm DIR` afterwards."},
    BackupProblemRow{BackupProblem::new_sheet, "new_sheet",
                     "The new recovery sheet does not open the last backup. Keep the old sheet, "
                     "and run `jotchain backups run`, or download a backup from the page."},
    BackupProblemRow{BackupProblem::no_key, "no_key",
                     "This node cannot make backups that its recovery sheet opens, because it has "
                     "not seen the code. Run `jotchain backups set`, and enter the code. If you "
                     "have no sheet, `jotchain wallet passwd` prints one."},
    BackupProblemRow{BackupProblem::failed, "failed",
                     "The last backup has failed. Run `jotchain backups run`, which says why."},
    BackupProblemRow{BackupProblem::damaged, "damaged",
                     "The last backup lacks files that are damaged on this node, so no older one "
                     "has expired. Run `jotchain backups run` when the node has repaired them."},
    BackupProblemRow{BackupProblem::corrupt, "corrupt",
                     "The stored backups are damaged, and new ones can share the damage. Run "
                     "`jotchain backups repair`."},
    BackupProblemRow{
        BackupProblem::behind, "behind",
        "The latest changes have not reached the backups. The node keeps trying. Read its log, or "
        "run `jotchain backups run`, which says what is wrong with the place."},
    BackupProblemRow{
        BackupProblem::not_sending, "not_sending",
        "Nothing is sent to the backups until `jotchain backups run` has made a new one. If this "
        "node is only the trial of a restore, run `jotchain backups set --off` instead."},
    BackupProblemRow{BackupProblem::shared, "shared",
                     "A copy of this node writes backups to the same place, so none has expired. "
                     "It may also send mail and webhooks. Stop that copy permanently, and run "
                     "`jotchain backups run`. That reports the copy once more if it has sent "
                     "something since the last run."},
};

const BackupProblemRow& find_row(BackupProblem problem) {
    return *std::ranges::find(kBackupProblems, problem, &BackupProblemRow::problem);
}

}  // namespace

std::string_view name_of(BackupProblem problem) { return find_row(problem).name; }

BackupProblem parse_backup_problem(std::string_view name) {
    const auto* row = std::ranges::find(kBackupProblems, name, &BackupProblemRow::name);
    return row == kBackupProblems.end() ? BackupProblem::none : row->problem;
}

std::string describe_backup_problem(BackupProblem problem) {
    return std::string{find_row(problem).text};
}

BackupProblem find_backup_problem(const BackupInfo& info, base::Time now) {
    if (info.has_place && !info.has_key) return BackupProblem::no_key;
    if (info.last_run != BackupProblem::none) return info.last_run;
    if (!info.last) {
        const bool is_missing =
            info.expected_since &&
            (!info.has_place || now.seconds - info.expected_since->seconds > kFirstBackupSeconds);
        return is_missing ? BackupProblem::missing : BackupProblem::none;
    }
    if (info.lacks_base) return BackupProblem::not_sending;
    const auto seconds_max = info.has_place ? kDailyBackupSecondsMax : kManualBackupSecondsMax;
    // A backup from the future would hide that all later ones are missing.
    const auto age = now.seconds - info.last->seconds;
    if (age > seconds_max || age < -seconds_max) return BackupProblem::old;
    if (info.is_behind) return BackupProblem::behind;
    return info.has_new_sheet ? BackupProblem::new_sheet : BackupProblem::none;
}

bool has_working_backups(const NodeInfo& info, base::Time now) {
    return info.backups && info.backups->sent &&
           find_backup_problem(*info.backups, now) == BackupProblem::none;
}

std::string backup_advice(const BackupInfo& info, base::Time now) {
    return info.expected_since ? describe_backup_problem(find_backup_problem(info, now)) : "";
}

base::Json backup_status(const BackupInfo& info, base::Time now) {
    auto status = base::Json::object({{"has_key", info.has_key}, {"has_place", info.has_place}});
    if (info.last) status.set("last", info.last->seconds);
    if (info.sent)
        status.set("sent", base::Json::object({{"height", info.sent->height.value},
                                               {"time", info.sent->time.seconds}}));
    if (const auto problem = find_backup_problem(info, now); problem != BackupProblem::none)
        status.set("problem", name_of(problem));
    return status;
}

}  // namespace api
