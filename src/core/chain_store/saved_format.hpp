// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace chain_store {

/// The format of the files in `state/`.  A program rebuilds them if they have an older one.
inline constexpr std::int64_t kSavedFormat = 6;

/// Returns the format that the content of `state/saved` states, or nullopt if it is damaged.  In
/// every format, the file begins with this number and ends with ledger::slow_checksum_of its other
/// bytes.
std::optional<std::int64_t> parse_saved_format(std::string_view bytes);

}  // namespace chain_store
