// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>

#include "base/id.hpp"

namespace chain_store {

/// Decides at which heights a base is due (SPEC section 10, Heights of base files).
///
/// It counts from the last base that was due, whether or not this node has written it.  So nodes
/// that are behind, lack disk space or have started from a snapshot all choose the same heights,
/// and seed the same torrents.
struct BaseSchedule {
    base::Height due;           // the newest height at which a base is due
    std::uint64_t records = 0;  // in that base
    std::uint64_t changes = 0;  // since then

    /// Call this for a checkpoint, after adding its changes.
    void pass_checkpoint(base::Height height, std::uint64_t records_now, std::int64_t changes_min) {
        if (changes >= std::max(records / 3, static_cast<std::uint64_t>(changes_min)))
            *this = {height, records_now, 0};
    }
};

}  // namespace chain_store
