// SPDX-License-Identifier: Apache-2.0
// Frees space at a place that is too full for restic's usual way, which writes before it deletes.
#pragma once
#include <functional>

#include "backup/repository.hpp"

namespace backup {

/// Calls `forget`, and deletes all data that no snapshot needs then.  That includes the remains of
/// a failed backup.  `forget` must use its argument, and can be called twice.  Throws RefusedError.
void free_space(const Repository& repository, const std::function<void(const Repository&)>& forget);

}  // namespace backup
