// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace wallet {

/// Returns true if one of the actions replaces the key of a wallet, or proposes that.
bool replaces_key(const base::Json::Array& actions);

/// Returns nullopt if an agent may sign this JWS signing input.  Otherwise, it returns what the
/// text is, such as "the replacement of a key".
///
/// An agent signs only the types of tokens that commands need.  It refuses those of a node, such as
/// blocks and votes, and everything that it recognises as the replacement of a key.
std::optional<std::string> find_agent_refusal(std::string_view signing_input);

}  // namespace wallet
