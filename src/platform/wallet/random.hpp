// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>

namespace wallet {

/// Returns cryptographically secure random bytes, for keys, salts and node ids.  Any thread may
/// call it.  Throws Error.
std::string random_bytes(std::size_t count);

}  // namespace wallet
