// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/json.hpp"

namespace programs {

/// Asks on stderr.  Without an answer, it throws as `require_yes` does.
bool ask_yes(const std::string& question, const std::string& outcome,
             const std::string& advice = "In a script, pass --yes.");

/// Asks on stderr, and throws unless the answer is yes.  The message then has the `outcome`, such
/// as "nothing was saved", and the `advice` if there was no answer.
void require_yes(const std::string& question, const std::string& outcome,
                 const std::string& advice = "In a script, pass --yes.");

/// The help for the option that answers the question of `confirm_switch`.
inline constexpr const char* kConfirmSwitchHelp =
    "change the protocol version even if miners or witnesses run an older program, or are not "
    "connected";

/// Asks the user if the warnings about a change say that nodes may not follow it.  Throws unless
/// the answer is yes.
void confirm_switch(const base::Json::Array& warnings);

}  // namespace programs
