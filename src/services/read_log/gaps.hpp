// SPDX-License-Identifier: Apache-2.0
// The periods for which the log of reads can lack reads.
//
// The line of a gap is the first complete line that the log gets after the gap has begun.  So only
// today's file grows, and a search finds the gaps of a period in its days or at the start of the
// next file.  Until a gap has its line, the newest file is empty or ends within a line.  That needs
// no space, and tells the next start of the node about the gap.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"

namespace read_log {

struct Gap {
    base::Time from = {};  // 0: unknown
    base::Time until = {};
    std::int64_t unrecorded = 0;  // the answers that were counted, which need not be all
    bool is_restore = false;      // otherwise the node could not write

    bool operator==(const Gap&) const = default;
};

std::string write_gap_line(const Gap& gap, base::Time now);
/// Returns nullopt for any other line.
std::optional<Gap> parse_gap_line(std::string_view line);

// These ignore what a wrong clock has written for a later time.  They throw std::system_error.

/// Returns 0 if the log has no line.
base::Time find_last_line_time(const std::string& home, base::Time now);
/// Whether the last attempt to write has failed or was interrupted.
bool has_unfinished_write(const std::string& home, base::Time now);

}  // namespace read_log
