// SPDX-License-Identifier: Apache-2.0
// The backups in a repository, which restic calls snapshots, and the decisions about them.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "backup/output.hpp"
#include "backup/steps.hpp"
#include "base/id.hpp"
#include "base/json.hpp"

namespace backup {

inline constexpr const char* kSnapshotTag = "jotchain";
inline constexpr const char* kDamagedTag = "damaged";

/// All but the id is in the tags of the snapshot.
struct Snapshot {
    std::string id = {};
    std::int64_t number = 0;  // it orders the backups, because a clock can be wrong
    base::Time time = {};
    std::string sheet = {};   // see `name_sheet`
    std::string writer = {};  // see Place
    std::int64_t days = 0;    // so that a restored node keeps its backups as long
    bool is_damaged = false;
    Step step = {};
    std::string last_increment = {};  // the step of the last one that its directory had sent
    bool is_shared = false;           // its directory has seen that another one sends too
};
/// The oldest comes first.
using Snapshots = std::vector<Snapshot>;

/// Visits the objects of a JSON list, and keeps only one in memory.  Throws RefusedError.
void visit_restic_list(const Source& list, const std::function<void(const base::Json&)>& visit);
/// These return the value of the tag NAME=VALUE, or else an empty text and -1.
std::string find_tag(const std::vector<std::string>& tags, const std::string& name);
std::int64_t find_number_tag(const std::vector<std::string>& tags, const std::string& name);
/// Returns a text such as 2031-05-04, in UTC.
std::string name_day(base::Time time);

/// Returns the value for `restic backup --tag`.
std::string write_tags(const Snapshot& snapshot);
/// Reads the output of `restic snapshots --json`.  Leaves out those of other programs.  Throws
/// RefusedError.
Snapshots parse_snapshots(const Source& list);

/// Returns those that are older than `days`, except for the three newest undamaged ones.  So a
/// clock that jumps, or a long outage, does not leave a single backup.
Snapshots find_expired(const Snapshots& all, base::Time now, std::int64_t days);
/// Returns true if another node, or a copy of this one, has added a backup since the last one of
/// this writer.
bool has_other_writer(const Snapshots& all, const std::string& writer, const OwnSteps& steps);
/// Returns the newest backup, which must belong to this sheet.  With a `day` such as 2031-05-04, it
/// returns the newest up to its end, and prefers one of this sheet.  Throws RefusedError.
Snapshot choose_snapshot(Snapshots all, const std::string& sheet, const std::string& day);

}  // namespace backup
