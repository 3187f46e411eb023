// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>

#include "backup/repository.hpp"

namespace backup {

/// Makes a damaged repository pass the check of all its data.  Removes the increments, and the
/// backups that cannot be restored even after `add_backup` has supplied what the node still has.
/// Returns the latter.  It can be repeated after an interruption.  Throws RefusedError.
Snapshots repair_repository(const Repository& repository, const std::function<void()>& add_backup);

}  // namespace backup
