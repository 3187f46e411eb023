// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string_view>

namespace base {

/// Returns a checksum for a page or an entry of one of the node's own files.  It finds damage, but
/// not forgery.  SHA-256 would take longer than all other work with these bytes.
std::uint64_t page_checksum(std::string_view page);

}  // namespace base
