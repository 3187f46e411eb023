// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>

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

inline void add_appointment_number(cli::Command& command, std::optional<std::int64_t>& number) {
    command
        .add_number("number", number, {1, ledger::kAppointmentsMax},
                    "number of the appointment, as `jotchain organisation show` lists it")
        .required();
}

}  // namespace programs
