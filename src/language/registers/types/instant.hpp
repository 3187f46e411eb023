// SPDX-License-Identifier: Apache-2.0
// The times that programs and people write.  The ledger has only whole seconds in UTC.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "text/time_zones.hpp"

namespace registers {

/// Returns the seconds since 1970 of a time as in RFC 3339, which may have a space for its `T`.
/// Drops a fraction, and takes a leap second as the second before it.  In UTC, the year must be
/// from 1 to 9999.
std::optional<std::int64_t> parse_rfc3339(std::string text);
/// Does the same for the value in a query, where a `+` that was not encoded has become a space.
std::optional<std::int64_t> parse_queried_time(std::string text);

/// The first and the last second of a day, of a minute, or of one second.
struct TimeSpan {
    std::int64_t first = 0;
    std::int64_t last = 0;
};
/// Takes `2027-07-01`, `2027-07-01T09:30`, or a time with seconds.  Without an offset of its own,
/// it is in the zone.  An empty zone counts as UTC.
std::optional<TimeSpan> parse_queried_span(const std::string& text, const text::TimeZone& zone);

/// Takes `2027-07-01T09:30`, with or without seconds.  Returns what text::list_instants takes.
std::optional<std::int64_t> parse_local_time(std::string text);
/// Returns a stored time as in `2027-07-01 09:30:00+02:00`, which follows RFC 3339.  Returns the
/// text itself if the zone is empty, or if that form cannot have it.
std::string write_in_zone(const std::string& stored, const text::TimeZone& zone);

}  // namespace registers
