// SPDX-License-Identifier: Apache-2.0
// Finds out whether several data directories have sent to one place.  steps.hpp explains lines.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "backup/increments.hpp"

namespace backup {

/// Whether two different steps follow the same one.
bool has_fork(const Increments& increments);

/// A restore can end here.
struct LineEnd {
    Snapshot backup;
    Increments path = {};  // the increments that continue it

    [[nodiscard]] base::Time time() const { return path.empty() ? backup.time : path.back().time; }
};

/// Returns the ends of all recent lines up to the end of `day`, unless that is empty.  The newest
/// comes first.  Returns none unless there are several.  `latest` is the newest increment.
std::vector<LineEnd> find_rival_lines(Snapshots backups, const ListSeries& list,
                                      const Increment& latest, const std::string& day);

}  // namespace backup
