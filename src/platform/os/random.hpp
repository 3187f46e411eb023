// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>

namespace os {

/// Returns cryptographically secure random bytes, for keys, salts and node ids.  Any thread may
/// call it.  Throws std::runtime_error.
std::string random_bytes(std::size_t count);

}  // namespace os
