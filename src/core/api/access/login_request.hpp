// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

namespace api {

/// A request to an endpoint of the login.  `node::Logins` has their state and answers them.
enum class LoginRequest : std::uint8_t {
    challenge,
    log_in,
    keys,
    sessions,
    log_out,
    keep_secret,
    resume,
    open_browser,
    poll_browser,
    enter_page,
    renew_page,
    ask_signature,
    read_answer,
};

}  // namespace api
