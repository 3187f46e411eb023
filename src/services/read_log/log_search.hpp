// SPDX-License-Identifier: Apache-2.0
// Reads the log of reads backwards, and joins its lines.
#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"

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
    base::Time from = {};
    base::Time until = {INT64_MAX};
    LogOffset before = {};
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
    // These two count within the part of the log that the page covers.
    std::int64_t unrecorded = 0;
    std::int64_t damaged = 0;
};

/// The page can be empty although more follow.  Throws std::system_error.
ReadPage search_log(const std::string& home, const ReadQuery& query);

}  // namespace read_log
