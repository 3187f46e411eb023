// SPDX-License-Identifier: Apache-2.0
// Reads the log of reads backwards, and joins its lines.
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "read_log/gaps.hpp"

namespace read_log {

struct LogOffset {
    std::int64_t day = INT64_MAX;
    std::int64_t bytes = 0;
};

/// An empty condition passes all reads.  A read without a collection or keys passes those two.
struct ReadQuery {
    std::string collection = {};
    std::set<std::string> keys = {};
    std::string wallet = {};
    /// A repeat has no line of its own, so the earlier reads of the same slot pass too.
    base::Time from = {};
    base::Time until = {INT64_MAX};
    LogOffset before = {};

    [[nodiscard]] bool is_first_page() const { return before.day == LogOffset{}.day; }
    [[nodiscard]] bool overlaps(const Gap& gap) const {
        return gap.from <= until && gap.until >= from;
    }
};

/// What one person was given of one collection in one way, within one slot.
struct Read {
    base::Time time;  // of the first answer
    std::string wallet;
    std::string collection;
    std::string way;
    std::set<std::string> columns = {};
    std::set<std::string> keys = {};  // only those that the query names, if it names any
    base::Time last_time = {};        // of the last answer that was no repeat
};

struct ReadPage {
    std::vector<Read> reads;  // newest first
    std::optional<LogOffset> next;
    // These two belong to the part of the log that the page covers.
    std::vector<Gap> gaps;  // those that overlap the period
    std::int64_t damaged = 0;
};

/// The page can be empty although more follow.  Throws std::system_error.
ReadPage search_log(const std::string& home, const ReadQuery& query);

}  // namespace read_log
