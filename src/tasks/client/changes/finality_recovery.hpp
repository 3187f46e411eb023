// SPDX-License-Identifier: Apache-2.0
// Makes blocks final again after witnesses were lost and the others are fewer than two thirds.
//
// To take the role from a lost witness is not enough, because the list of witnesses changes only
// with a final block.  But if no block has become final for `finality_timeout_blocks`, the list
// follows the role at once.  So the command also lowers this parameter, and restores it when it is
// called again.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"

namespace client {

inline constexpr const char* kTimeoutParam = "finality_timeout_blocks";

base::Json make_timeout_action(std::int64_t blocks);

/// Returns the last value that was not the short one.
std::int64_t find_usual_timeout(const Node& node, std::int64_t short_timeout);

/// The current situation of the network.
struct FinalitySituation {
    std::int64_t height = 0;
    std::int64_t final = 0;
    std::string final_id;
    bool is_stalled = false;
    std::int64_t timeout = 0;        // that is in force, or planned
    std::int64_t short_timeout = 0;  // the lowest that the protocol allows
    std::string notice = {};         // after which a new value applies
};

FinalitySituation read_finality_situation(const Node& node);

/// Returns the actions that begin the recovery without the wallet `id`, which the user calls
/// `name`. `witnesses` have the role.  Throws RefusedError if there is nothing to do, or no other
/// witness.
std::vector<base::Json> plan_recovery(const FinalitySituation& now,
                                      const std::vector<std::string>& witnesses,
                                      const std::string& id, const std::string& name);

}  // namespace client
