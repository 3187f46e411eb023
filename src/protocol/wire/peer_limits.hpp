// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>

namespace wire {

#define LIMIT(name, value, ...) inline constexpr std::int64_t name = value;
#include "wire/peer_limits.def"
#undef LIMIT

/// How much of kWindowBytes a message uses.  The addition limits the number of short messages.
constexpr std::int64_t window_bytes(std::size_t message_bytes) {
    return static_cast<std::int64_t>(message_bytes) + 1'024;
}

}  // namespace wire
