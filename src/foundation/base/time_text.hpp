// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "base/id.hpp"

namespace base {

/// Returns a text such as 2031-05-04T03:02:01Z (RFC 3339), as in the log.  Requires: the time is
/// not before the year 1.
std::string utc_text(Time time);
/// These two return `2031-05-04 03:02:01 UTC` and `2031-05-04 03:02 UTC`.
std::string readable_time(Time time);
std::string readable_minute(Time time);

/// Returns a text such as "40 s", "12 min", "3 h" or "9 days".  It rounds down.
std::string duration_text(std::int64_t seconds);

}  // namespace base
