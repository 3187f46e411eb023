// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace api {

/// Single sign-on.  It names no person, because anyone may read the status.
struct SignOnInfo {
    std::string label;
    bool needs_confirmation = false;  // by a person, for each change
    std::string state;                // `ready`, or what keeps people out
    std::vector<std::string> problems;
    std::int64_t people = 0;
    std::int64_t sessions = 0;
    std::int64_t waiting = 0;  // changes that a manager must confirm
};

/// The member `sign_on` of the status.
inline base::Json sign_on_status(const SignOnInfo& info) {
    return base::Json::object(
        {{"label", info.label},
         {"mode", info.needs_confirmation ? "confirm" : "automatic"},
         {"people", info.people},
         {"problems", base::Json::Array(info.problems.begin(), info.problems.end())},
         {"sessions", info.sessions},
         {"state", info.state},
         {"waiting", info.waiting}});
}

}  // namespace api
