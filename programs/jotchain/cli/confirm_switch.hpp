// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"

namespace programs {

/// The help for the option that answers the question of `confirm_switch`.
inline constexpr const char* kConfirmSwitchHelp =
    "change the protocol version even if miners or witnesses run an older program, or are not "
    "connected";

/// Asks the user if the warnings about a change say that nodes may not follow it.  Throws unless
/// the answer is yes.
void confirm_switch(const base::Json::Array& warnings);

}  // namespace programs
