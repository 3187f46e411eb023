// SPDX-License-Identifier: Apache-2.0
// tests/functional/consensus/protocol_change.py raises the constant, compiles only this file, and
// links the program again.  So the file must define nothing else.
#include "ledger/protocol_version.hpp"

namespace ledger {

constexpr std::int64_t kHighestProtocolVersion = 4;

std::int64_t highest_protocol_version() { return kHighestProtocolVersion; }

}  // namespace ledger
