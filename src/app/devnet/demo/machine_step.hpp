// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "devnet/demo/peer.hpp"

namespace devnet {

/// Returns the lines that show the source of an action beside its instructions, and how many of
/// these a call executes.  `token` is a transaction of this peer that it has not submitted yet.
std::vector<std::string> explain_call(const DemoPeer& peer, const std::string& token);

}  // namespace devnet
