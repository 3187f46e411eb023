// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "cli/command_line.hpp"
#include "ledger/organisations/organisation.hpp"

namespace programs {

/// Adds `--as`, which completes the option `--organisation` of a request to join.
inline void add_post_option(cli::Command& command, ledger::Post& post, cli::Option organisation) {
    using enum ledger::Post;
    command
        .add_choice("--as POST", post,
                    {{"staff", staff}, {"first_manager", first_manager}, {"manager", manager}},
                    "post in the organisation")
        .needs(organisation);
}

}  // namespace programs
