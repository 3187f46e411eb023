// SPDX-License-Identifier: Apache-2.0
// The times that programs write.  The ledger has only whole seconds in UTC.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

namespace registers {

/// Returns the seconds since 1970 of a time as in RFC 3339, which may have a space for its `T`.
/// Drops a fraction, and takes a leap second as the second before it.  In UTC, the year must be
/// from 1 to 9999.
std::optional<std::int64_t> parse_rfc3339(std::string text);
/// Does the same for the value in a query, where a `+` that was not encoded has become a space.
std::optional<std::int64_t> parse_queried_time(std::string text);

}  // namespace registers
