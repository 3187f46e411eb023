// SPDX-License-Identifier: Apache-2.0
// Whether a recent backup has left the machine.  It names no place, because anyone may read the
// status.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"
#include "private_data/sent_log.hpp"

namespace api {

enum class BackupProblem : std::uint8_t {
    none,
    missing,
    old,
    new_sheet,
    no_key,
    failed,
    damaged,  // files of the node
    corrupt,  // files at the place
    behind,   // the increments
    not_sending,
    shared
};

struct NodeInfo;

/// What the place has confirmed with its last increment, or with the daily backup.
struct SentChanges {
    base::Time time = {};
    base::Height height = {};
    private_data::SentLog values = {};
};

struct BackupInfo {
    std::optional<base::Time> last = {};
    bool has_key = false;        // it can make backups that its recovery sheet opens
    bool has_new_sheet = false;  // which does not open the last backup
    bool has_place = false;
    /// Set if the operator has asked for backups.  Only then is a problem a part of the advice,
    /// which decides the exit status of `jotchain status`.
    std::optional<base::Time> expected_since = {};
    BackupProblem last_run = BackupProblem::none;
    /// Only the node knows these two.  Nothing counts as sent while the daily backup is in doubt.
    std::optional<SentChanges> sent = {};
    bool is_behind = false;
    bool lacks_base = false;        // the place has no daily backup that increments could continue
    base::Time copied_before = {};  // see private_data::Circumstances
};

std::string_view name_of(BackupProblem problem);
/// Returns `none` for an unknown name.
BackupProblem parse_backup_problem(std::string_view name);
/// Says what is wrong, and what to do.  Returns an empty text for `none`.
std::string describe_backup_problem(BackupProblem problem);

BackupProblem find_backup_problem(const BackupInfo& info, base::Time now);
/// Returns true if each change is at the place, or on its way there.
bool has_working_backups(const NodeInfo& info, base::Time now);
/// Returns an empty text unless the node expects backups, and they have a problem.
std::string backup_advice(const BackupInfo& info, base::Time now);
/// The member `backups` of the status.
base::Json backup_status(const BackupInfo& info, base::Time now);

}  // namespace api
