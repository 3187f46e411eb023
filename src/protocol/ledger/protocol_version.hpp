// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

namespace ledger {

/// Returns the highest protocol version that this program implements.  New networks use it.
std::int64_t highest_protocol_version();

/// Nodes execute old blocks again, so the program implements all earlier versions too.
inline bool supports_protocol(std::int64_t version) {
    return version >= 1 && version <= highest_protocol_version();
}

}  // namespace ledger
