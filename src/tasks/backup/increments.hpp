// SPDX-License-Identifier: Apache-2.0
// The increments in a repository, and the decisions about them.
//
// An increment has the changes since its parent, which is an earlier increment or a daily backup.
// That backup is its *base*.  A restore applies a *path*: an increment and its ancestors.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "backup/output.hpp"
#include "backup/snapshots.hpp"
#include "base/id.hpp"

namespace backup {

/// An increment lacks kSnapshotTag, so no release takes it for a backup.
inline constexpr const char* kIncrementTag = "jotchain-increment";
/// The newest backups keep all their increments, so that a restore can avoid a damaged one.
inline constexpr std::size_t kWholeSeries = 2;

/// All but the id is in the tags of the snapshot.
struct Increment {
    std::string id = {};
    std::string base = {};    // see `name_backup`
    std::string name = {};    // random, because a killed node cannot know what has arrived
    std::string parent = {};  // empty for the base
    std::int64_t order = 0;   // its time, unless the clock has gone back
    base::Time time = {};
    Step step = {};
};
/// The oldest comes first.
using Increments = std::vector<Increment>;
using IncrementFilter = std::function<bool(const Increment&)>;

/// Unlike the id, this name stays when restic changes a tag.
std::string name_backup(const Snapshot& backup);

std::string write_tags(const Increment& increment);
/// Reads the output of `restic snapshots --json` in pieces, because it has no limit.  Keeps only
/// the increments that pass the filter, if there is one.  Throws RefusedError.
Increments parse_increments(const Source& list, const IncrementFilter& filter = {});

/// Returns the increments of the base with this name.
using ListSeries = std::function<Increments(const std::string& base)>;
/// Returns the increments that continue this backup, up to the end of `day` unless that is empty.
/// The node goes on with the earlier base while a backup runs.  So these can belong to that base,
/// or to `latest_base`, which is that of the newest increment.
Increments find_continuation(const ListSeries& list, const std::string& latest_base,
                             const Snapshots& backups, const Snapshot& chosen,
                             const std::string& day);
/// Returns the newest complete path without an increment that has one of these ids.
Increments find_path(const Increments& series, const std::set<std::string>& damaged = {});
/// Returns those whose base is not kept.  Of a base before the two newest, only the paths stay that
/// a restore of some day would take.
Increments find_needless(const Increments& all, const Snapshots& kept);

}  // namespace backup
