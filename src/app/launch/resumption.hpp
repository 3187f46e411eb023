// SPDX-License-Identifier: Apache-2.0
// Lets a node mine and vote again after it has met a copy of itself, or after a jump of its clock.
#pragma once
#include <optional>
#include <string>

#include "base/id.hpp"

namespace launch {

struct Resumption {
    std::optional<base::Time> confirmed_clock;  // if the node had stopped because its clock jumped
    bool is_running = false;
};

/// Returns when the node has resumed.  With `force`, another node with its wallet may still be
/// connected.  Throws UsageError if there is nothing to resume.
Resumption resume_node(const std::string& home, bool force);

}  // namespace launch
