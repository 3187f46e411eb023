// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "ledger/params.hpp"

namespace chain {

/// The `checkpoint_interval` of a new network.  Full blocks compete too often for a vote on each,
/// but follow-up blocks do not.
inline std::int64_t default_checkpoint_interval(std::int64_t version) {
    return version >= 2 ? 1 : ledger::Params{}.checkpoint_interval;
}

}  // namespace chain
