// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <fmt/format.h>

#include "client/client.hpp"
#include "client/node.hpp"
#include "client/node_reply.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

/// For commands that write private values into a file.
inline void warn_of_missing_erasures(const client::Node& node) {
    const auto status = node.get("/v1/status");
    if (status.find("may_lack_erasures") == nullptr) return;
    print_error(
        fmt::format("warning: This node runs alone, and its last block is {}. Later changes "
                    "and erasures are missing, so this can have values that others have "
                    "erased since.",
                    client::number_of(status, "height")));
}

}  // namespace programs
