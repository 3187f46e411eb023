// SPDX-License-Identifier: Apache-2.0
// The designer and the built-in templates write only for protocol version 4 and later.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "client/node.hpp"

namespace client {

std::int64_t request_protocol_version(const Node& node);

/// Returns the refusal for a network of this version, with its next step, or nothing if the network
/// needs no switch.
std::optional<std::string> describe_needed_switch(std::int64_t protocol_version);

/// Throws that refusal as RefusedError.
void require_switched(std::int64_t protocol_version);
void require_switched(const Node& node);

}  // namespace client
