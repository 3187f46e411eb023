// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace chain_store {

/// The format in which the files in `state/` are written.
inline constexpr std::int64_t kSavedFormat = 6;
/// Files from this format on are valid in the present one.  Older ones are made again, which a node
/// that has started from a snapshot can do only with its peers.
inline constexpr std::int64_t kOldestUsableSavedFormat = 5;

/// Returns the format that the content of `state/saved` states, or nullopt if it is damaged.  In
/// every format, the file begins with this number and ends with ledger::slow_checksum_of its other
/// bytes.
std::optional<std::int64_t> parse_saved_format(std::string_view bytes);

}  // namespace chain_store
