// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/id.hpp"
#include "base/json.hpp"
#include "base/time_text.hpp"
#include "client/clock.hpp"
#include "wallet/agent/agent_client.hpp"

namespace programs {

/// Returns what `wallet unlock` and `wallet status` print for --json.
inline base::Json describe_unlocked(const wallet::UnlockedWallet& unlocked) {
    return base::Json::object({{"key", base::text(unlocked.key.id())},
                               {"pid", unlocked.pid},
                               {"seconds", std::int64_t{unlocked.time_left.count()}},
                               {"wallet", unlocked.file.stem().string()}});
}

inline std::string describe_unlocked_time(const wallet::UnlockedWallet& unlocked) {
    const auto seconds = unlocked.time_left.count();
    return unlocked.file.string() + " is unlocked for " + base::duration_text(seconds) +
           ", until " + base::readable_time({client::now().seconds + seconds}) + '.';
}

}  // namespace programs
