// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "ledger/params.hpp"

namespace ledger {

/// Returns how long `set_params` with this `after` waits from protocol version 2 on.  A miner can
/// date its blocks ahead, but must not shorten the notice by that.
inline std::int64_t notice_seconds(std::int64_t after, const Params& params) {
    return after * params.interval_seconds + params.future_seconds_max;
}

}  // namespace ledger
